package org.eeoutbox.jpa.upgrade;

import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AutoClose;

class MySqlUpgradeIT extends UpgradeContract {

    @AutoClose
    private static final MySqlServer SERVER = MySqlServer.start();

    MySqlUpgradeIT() {
        super("mysql");
    }

    /** The first release did not support MySQL. */
    static Stream<Upgrade> upgrades() {
        return UpgradeContract.upgrades().filter(upgrade -> upgrade.release() != Release.FIRST);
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
