package org.eeoutbox.tests.multinode;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.Tag;

@Tag("guards-only")
class MySqlRollingReleaseIT extends RollingReleaseContract {

    @Override
    DatabaseServer startServer() {
        return MySql.start("--skip-log-bin", "--innodb-flush-log-at-trx-commit=0");
    }
}
