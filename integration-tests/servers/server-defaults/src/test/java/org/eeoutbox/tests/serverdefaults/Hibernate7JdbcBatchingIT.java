package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.WildFly;
import org.jspecify.annotations.NullMarked;

/** WildFly Preview, with Hibernate's JDBC batching and its ordered inserts and updates. */
@NullMarked
class Hibernate7JdbcBatchingIT extends WildFlyIT {
    @Override
    AppServer startServer(Path directory, List<Application> applications) throws IOException {
        return Servers.wildFly(Servers.withJdbcBatching(WildFly.previewIn(directory)), directory, applications, "");
    }
}
