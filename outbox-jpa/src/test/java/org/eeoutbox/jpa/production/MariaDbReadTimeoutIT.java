package org.eeoutbox.jpa.production;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("full")
class MariaDbReadTimeoutIT extends ReadTimeoutContract {

    @AutoClose
    private static final DatabaseServer SERVER = MariaDb.start();

    @Override
    DatabaseServer server() {
        return SERVER;
    }
}
