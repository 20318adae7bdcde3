package org.eeoutbox.tests.quickstart;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class QuickstartIT {
    @Test
    void deliversInProcessOnPayaraMicro(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        ShopClient.assertDeliversOnPayara(GettingStarted.LOCAL_WAR, directory);
    }

    @Test
    @Tag("smoke")
    void theWarGainsNoLibraryUnnoticed() throws IOException {
        GettingStarted.assertLibrariesOfLocalStarter(GettingStarted.LOCAL_WAR);
    }
}
