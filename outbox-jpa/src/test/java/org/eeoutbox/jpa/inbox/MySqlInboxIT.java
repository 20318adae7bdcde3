package org.eeoutbox.jpa.inbox;

import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("smoke")
@Tag("guard")
class MySqlInboxIT extends InnoDbInboxContract {

    private static MySqlServer mySql;

    @BeforeAll
    static void start() {
        mySql = MySqlServer.start();
    }

    @AfterAll
    static void stop() {
        mySql.close();
    }

    @Override
    InnoDbServer server() {
        return mySql;
    }
}
