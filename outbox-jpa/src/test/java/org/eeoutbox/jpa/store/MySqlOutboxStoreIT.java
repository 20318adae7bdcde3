package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class MySqlOutboxStoreIT extends InnoDbStoreContract {

    private static MySqlServer mySql;

    @BeforeAll
    static void start() {
        mySql = MySqlServer.start();
    }

    @AfterAll
    static void stop() throws SQLException {
        close(mySql);
    }

    @Override
    InnoDbServer server() {
        return mySql;
    }
}
