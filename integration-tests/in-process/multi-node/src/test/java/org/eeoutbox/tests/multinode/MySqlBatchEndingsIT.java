package org.eeoutbox.tests.multinode;

import java.sql.SQLException;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("smoke")
@Tag("guard")
class MySqlBatchEndingsIT extends BatchEndingsContract {

    @Override
    DatabaseServer startServer() {
        return MySql.start("--skip-log-bin", "--innodb-flush-log-at-trx-commit=0");
    }

    @Test
    void theEventsBehindAProcedureThatCommitsAreStillDelivered() throws SQLException {
        database.execute("CREATE PROCEDURE book() COMMIT", "GRANT EXECUTE ON PROCEDURE book TO outbox_application");

        runInABatch(NEVER_SLOW, () -> execute("CALL book()"));

        assertEveryEffectOnce();
    }
}
