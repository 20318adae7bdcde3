package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.WildFly;

/**
 * WildFly, with the entities in Hibernate's second-level cache. Contracts are left out, because Hibernate 6.6 does not update that
 * cache after a forced increment, so that every later one fails.
 */
class SecondLevelCacheIT extends WildFlyIT {
    @Override
    AppServer startServer(Path directory, List<Application> applications) throws IOException {
        return Servers.wildFly(
                WildFly.in(directory),
                directory,
                applications,
                "<mapping-file>META-INF/uncached-contracts.xml</mapping-file>"
                        + "<shared-cache-mode>DISABLE_SELECTIVE</shared-cache-mode>");
    }

    @Override
    boolean expectsSharedCache() {
        return true;
    }
}
