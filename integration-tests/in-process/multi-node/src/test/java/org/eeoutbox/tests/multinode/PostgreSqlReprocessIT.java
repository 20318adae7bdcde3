package org.eeoutbox.tests.multinode;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Tag;

@Tag("smoke")
class PostgreSqlReprocessIT extends ReprocessContract {

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }
}
