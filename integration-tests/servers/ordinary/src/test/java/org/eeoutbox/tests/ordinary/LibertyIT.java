package org.eeoutbox.tests.ordinary;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

class LibertyIT extends ShopContract {
    @Override
    Server startServer(Path directory, List<Application> applications) throws IOException {
        return Server.liberty(directory, applications);
    }

    @Override
    boolean isHibernate() {
        return false;
    }
}
