package org.eeoutbox.tests.reprocess;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;

class PostgreSqlNodeReportsIT extends NodeReportsContract {

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }
}
