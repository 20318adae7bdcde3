package org.eeoutbox.jpa.production;

import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AutoClose;

class MySqlProductionIT extends InnoDbProductionContract {

    @AutoClose
    private static final MySqlServer SERVER = MySqlServer.start();

    @Override
    DatabaseServer server() {
        return SERVER;
    }
}
