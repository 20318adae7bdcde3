package org.eeoutbox.jpa.upgrade;

import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AutoClose;

class MySqlUpgradeIT extends UpgradeContract {

    @AutoClose
    private final MySqlServer server = MySqlServer.start();

    MySqlUpgradeIT() {
        super("mysql");
    }

    /** The first release did not support MySQL. */
    static Stream<Upgrade> upgrades() {
        return UpgradeContract.upgrades().filter(upgrade -> upgrade.release() != Release.FIRST);
    }

    @Override
    DataSource emptyDatabase() {
        return server.dataSource();
    }
}
