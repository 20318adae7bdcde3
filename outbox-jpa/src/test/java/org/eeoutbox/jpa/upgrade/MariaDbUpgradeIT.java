package org.eeoutbox.jpa.upgrade;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MariaDbServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("guards-only")
class MariaDbUpgradeIT extends UpgradeContract {

    @AutoClose
    private static final MariaDbServer SERVER = MariaDbServer.start();

    MariaDbUpgradeIT() {
        super("mariadb");
    }

    @Override
    DataSource emptyDatabase() {
        SERVER.reset();
        return SERVER.owner();
    }

    @Override
    DataSource as(String... roles) {
        return SERVER.as(roles);
    }

    @Override
    void grantRoles() {
        SERVER.grantRoles();
    }
}
