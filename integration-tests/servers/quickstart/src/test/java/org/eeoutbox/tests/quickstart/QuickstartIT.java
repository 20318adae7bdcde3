package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("smoke")
class QuickstartIT {
    @Test
    void deliversInProcessOnPayaraMicro(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        ShopClient.assertDeliversOnPayara(GettingStarted.LOCAL_WAR, directory);
    }

    /** The limit is there to notice an accidental dependency. Raise it when our own code outgrows it. */
    @Test
    void theWarIsUnderThreeAndAHalfMegabytes() throws IOException {
        assertThat(Files.size(GettingStarted.LOCAL_WAR)).isLessThan(3_500_000);
        assertThat(GettingStarted.LOCAL_WAR.resolveSibling("shop/WEB-INF/lib"))
                .isDirectoryContaining("glob:**/outbox-starter-local-*.jar")
                .isDirectoryNotContaining("glob:**/*{smallrye,mutiny,vertx,netty,kafka}*.jar");
    }
}
