package org.eeoutbox.jpa.retention;

import javax.sql.DataSource;
import org.eeoutbox.jpa.ScratchSchema;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.RegisterExtension;

@NullMarked
class UrlRetentionIT extends SharedTablesContract {

    @RegisterExtension
    static final ScratchSchema SCRATCH = new ScratchSchema();

    @Override
    DataSource dataSource() {
        return SCRATCH.dataSource();
    }
}
