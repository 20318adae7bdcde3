package org.eeoutbox.tests.multinode;

import java.nio.file.Path;
import org.eeoutbox.lab.PgBouncer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The application's pool has room, but the PgBouncer behind it has only 20 server connections. */
@NullMarked
class PgBouncerPoolIT extends LockedTableCase {

    @Test
    void twoHangingChannelsLeaveServerConnections(@TempDir Path directory) throws Exception {
        PgBouncer pooler = new PgBouncer(
                postgres,
                directory,
                "[pgbouncer]\npool_mode = transaction\nignore_startup_parameters = extra_float_digits\n",
                20);
        opened.push(pooler);
        connect(pooler.port(), 60);

        hang(2, "park");

        assertLeavesFree(5);
        unlockAndAssertEachEffectOnce();
    }
}
