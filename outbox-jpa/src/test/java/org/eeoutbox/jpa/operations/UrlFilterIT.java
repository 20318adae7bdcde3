package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.ScratchSchema;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;

@NullMarked
class UrlFilterIT extends FilterContract {

    @RegisterExtension
    static final ScratchSchema SCRATCH = new ScratchSchema();

    @Override
    DataSource owner() {
        return SCRATCH.dataSource();
    }

    @Override
    DataSource operator() {
        return SCRATCH.dataSource();
    }

    @BeforeAll
    static void install() {
        new Schema(SCRATCH.dataSource(), Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
    }
}
