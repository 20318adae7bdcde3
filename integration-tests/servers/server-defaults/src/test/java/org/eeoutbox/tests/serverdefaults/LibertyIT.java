package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;

class LibertyIT extends ShopContract {
    @Override
    AppServer startServer(Path directory, List<Application> applications) throws IOException {
        return Servers.liberty(directory, applications);
    }

    @Override
    boolean isHibernate() {
        return false;
    }
}
