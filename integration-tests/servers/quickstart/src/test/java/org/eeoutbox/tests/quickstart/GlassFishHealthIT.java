package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class GlassFishHealthIT {

    /** A guard that misses a name would warn with OUTBOX-174. */
    @Test
    void theQuickstartDeliversWithoutAWarningAndHasEachCheck(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        Server.GLASSFISH.run(GettingStarted.LOCAL_WAR, directory, (uri, log) -> {
            ShopClient server = new ShopClient(uri);
            assertAll(
                    () -> ShopClient.assertDelivers(uri, log),
                    () -> assertThat(server.get("health/ready"))
                            .containsOnlyOnce("outbox-tables")
                            .containsOnlyOnce("outbox-channels")
                            .doesNotContain("outbox-relay", "starting"),
                    () -> assertThat(server.get("health/live"))
                            .containsOnlyOnce("outbox-relay")
                            .doesNotContain("outbox-tables", "outbox-channels", "starting"));
        });
    }
}
