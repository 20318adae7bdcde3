package org.eeoutbox.tests.kit;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.junit.jupiter.api.Tag;

@Tag("smoke")
class MariaDbScratchIT extends ScratchLoginContract {
    @Override
    DatabaseServer startServer() {
        MariaDb started = MariaDb.start();
        started.checkPrivileges();
        return started;
    }
}
