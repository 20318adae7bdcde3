package org.eeoutbox.tests.multinode;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;

@NullMarked
class PostgreSqlReleaseIT extends ReleaseContract {
    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }
}
