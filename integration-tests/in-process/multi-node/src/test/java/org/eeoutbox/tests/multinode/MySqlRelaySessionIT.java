package org.eeoutbox.tests.multinode;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.AutoClose;

class MySqlRelaySessionIT extends RelaySessionContract {

    @AutoClose
    private static final DatabaseServer SERVER = MySql.start("--skip-log-bin", "--innodb-flush-log-at-trx-commit=0");

    @Override
    DatabaseServer server() {
        return SERVER;
    }

    @Override
    String lockHistory() {
        return "LOCK TABLES outbox_published READ";
    }
}
