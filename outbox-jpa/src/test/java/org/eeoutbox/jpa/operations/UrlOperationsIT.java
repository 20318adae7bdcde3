package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.ScratchSchema;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.RegisterExtension;

@NullMarked
class UrlOperationsIT extends BulkContract {

    @RegisterExtension
    static final ScratchSchema SCRATCH = new ScratchSchema();

    @Override
    DataSource dataSource() {
        return SCRATCH.dataSource();
    }

    @Override
    String waitingSessions() {
        return "SELECT COUNT(*) FROM " + ErasureContract.lockWaits(SCRATCH.dialect());
    }
}
