package org.eeoutbox.jpa.upgrade;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MariaDbServer;
import org.junit.jupiter.api.AutoClose;

class MariaDbUpgradeIT extends UpgradeContract {

    @AutoClose
    private final MariaDbServer server = MariaDbServer.start();

    MariaDbUpgradeIT() {
        super("mariadb");
    }

    @Override
    DataSource emptyDatabase() {
        return server.dataSource();
    }
}
