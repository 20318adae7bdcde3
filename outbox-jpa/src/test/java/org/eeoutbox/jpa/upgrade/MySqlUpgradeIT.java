package org.eeoutbox.jpa.upgrade;

import java.io.IOException;
import java.net.URISyntaxException;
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
    static Stream<Release> releases() {
        return UpgradeContract.releases().filter(release -> release != Release.FIRST);
    }

    /** So schema versions 1 and 2 get the second release's rows. */
    static Stream<Dump> dumps() throws IOException, URISyntaxException {
        return MigrationContract.dumps()
                .map(dump ->
                        dump.release() == Release.FIRST ? new Dump(Release.SECOND, "", dump.schemaVersion()) : dump);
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
