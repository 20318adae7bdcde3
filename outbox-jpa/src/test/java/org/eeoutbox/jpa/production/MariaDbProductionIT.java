package org.eeoutbox.jpa.production;

import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.MariaDbServer;
import org.junit.jupiter.api.AutoClose;

class MariaDbProductionIT extends InnoDbProductionContract {

    @AutoClose
    private static final MariaDbServer SERVER = MariaDbServer.start();

    @Override
    DatabaseServer server() {
        return SERVER;
    }
}
