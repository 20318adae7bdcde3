package org.eeoutbox.tests.multinode;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;

@NullMarked
@Tag("smoke")
@Tag("guard")
class PostgreSqlCatchUpIT extends CatchUpContract {
    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }
}
