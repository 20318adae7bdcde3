package org.eeoutbox.tests.ordinary;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

class PayaraIT extends ShopContract {
    @Override
    Server startServer(Path directory, List<Application> applications) throws IOException {
        return Server.payara(directory, applications);
    }

    @Override
    boolean isHibernate() {
        return false;
    }
}
