package org.eeoutbox.tests.quickstart;

import java.nio.file.Path;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class WaitingStartupIT {

    /** Not on WildFly, which runs no timer while it boots. */
    @Test
    void anObserverThatWaitsForAConsumerFinishes(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        Path war = War.copy(GettingStarted.LOCAL_WAR, directory)
                .withClass(WarmUp.class)
                .path();

        Server.PAYARA_MICRO.run(
                war,
                directory,
                (uri, log) -> new ShopClient(uri.resolve("shop/api/")).assertDeliversWithWarnings(log, "OUTBOX-397"));
    }
}
