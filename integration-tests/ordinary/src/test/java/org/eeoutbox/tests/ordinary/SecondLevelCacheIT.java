package org.eeoutbox.tests.ordinary;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.WildFly;

/** WildFly, with every entity in Hibernate's second-level cache. */
class SecondLevelCacheIT extends WildFlyIT {
    @Override
    Server startServer(Path directory, List<Application> applications) throws IOException {
        return Server.wildFly(
                WildFly.in(directory), directory, applications, "<shared-cache-mode>ALL</shared-cache-mode>");
    }

    @Override
    boolean expectsSharedCache() {
        return true;
    }
}
