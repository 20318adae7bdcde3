package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.MariaDbServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("smoke")
@Tag("guard")
class MariaDbOutboxStoreIT extends InnoDbStoreContract {

    private static MariaDbServer mariaDb;

    @BeforeAll
    static void start() {
        mariaDb = MariaDbServer.start();
    }

    @AfterAll
    static void stop() throws SQLException {
        close(mariaDb);
    }

    @Override
    InnoDbServer server() {
        return mariaDb;
    }
}
