package org.eeoutbox.tests.multinode;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AutoClose;

class PostgreSqlRelaySessionIT extends RelaySessionContract {

    @AutoClose
    private static final DatabaseServer SERVER = Postgres.builder().fsync(false).start();

    @Override
    DatabaseServer server() {
        return SERVER;
    }

    @Override
    String lockHistory() {
        return "LOCK TABLE outbox_published IN SHARE MODE";
    }
}
