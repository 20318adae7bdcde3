package org.eeoutbox.jpa.production;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.AutoClose;

class MySqlReadTimeoutIT extends ReadTimeoutContract {

    @AutoClose
    private static final DatabaseServer SERVER = MySql.start();

    @Override
    DatabaseServer server() {
        return SERVER;
    }
}
