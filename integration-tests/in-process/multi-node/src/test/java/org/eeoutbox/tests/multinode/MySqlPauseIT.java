package org.eeoutbox.tests.multinode;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;

class MySqlPauseIT extends PauseContract {

    @Override
    DatabaseServer startServer() {
        return MySql.start("--skip-log-bin", "--innodb-flush-log-at-trx-commit=0");
    }
}
