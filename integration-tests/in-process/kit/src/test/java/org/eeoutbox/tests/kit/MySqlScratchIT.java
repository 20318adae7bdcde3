package org.eeoutbox.tests.kit;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;

class MySqlScratchIT extends ScratchLoginContract {
    @Override
    DatabaseServer startServer() {
        return MySql.start("--skip-log-bin");
    }
}
