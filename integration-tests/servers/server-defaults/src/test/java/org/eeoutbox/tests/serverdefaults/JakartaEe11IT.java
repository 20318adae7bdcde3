package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.WildFly;

/** WildFly Preview, with Hibernate 7. */
class JakartaEe11IT extends WildFlyIT {
    @Override
    AppServer startServer(Path directory, List<Application> applications) throws IOException {
        return Servers.wildFly(WildFly.previewIn(directory), directory, applications, "");
    }
}
