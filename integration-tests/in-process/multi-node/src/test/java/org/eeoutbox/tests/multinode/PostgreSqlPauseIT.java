package org.eeoutbox.tests.multinode;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;

class PostgreSqlPauseIT extends PauseContract {

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }
}
