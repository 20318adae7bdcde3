package org.eeoutbox.tests.quickstart;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class QuickstartIT {
    @Test
    void deliversInProcessOnPayaraMicro(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        ShopClient.assertDeliversOnPayara(GettingStarted.WAR, directory);
    }
}
