package org.eeoutbox.jpa.inbox;

import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.MariaDbServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("full")
class MariaDbInboxIT extends InnoDbInboxContract {

    private static MariaDbServer mariaDb;

    @BeforeAll
    static void start() {
        mariaDb = MariaDbServer.start();
    }

    @AfterAll
    static void stop() {
        mariaDb.close();
    }

    @Override
    InnoDbServer server() {
        return mariaDb;
    }
}
