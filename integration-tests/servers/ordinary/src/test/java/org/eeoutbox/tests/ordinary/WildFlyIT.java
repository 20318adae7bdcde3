package org.eeoutbox.tests.ordinary;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.WildFly;

class WildFlyIT extends ShopContract {
    @Override
    Server startServer(Path directory, List<Application> applications) throws IOException {
        return Server.wildFly(WildFly.in(directory), directory, applications, "");
    }

    @Override
    boolean isHibernate() {
        return true;
    }
}
