package org.eeoutbox.tests.kit;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;

class MariaDbScratchIT extends ScratchLoginContract {
    @Override
    DatabaseServer startServer() {
        MariaDb started = MariaDb.start();
        started.checkPrivileges();
        return started;
    }
}
