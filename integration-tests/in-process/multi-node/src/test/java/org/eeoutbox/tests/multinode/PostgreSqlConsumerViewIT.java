package org.eeoutbox.tests.multinode;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;

class PostgreSqlConsumerViewIT extends ConsumerViewContract {

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }
}
