package org.eeoutbox.jpa.retention;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class MySqlRetentionIT extends SharedTablesContract {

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
    DataSource dataSource() {
        return mySql.owner();
    }

    @Override
    DataSource ofRelay() {
        return mySql.as("outbox_relay");
    }

    @Override
    DataSource ofApplication() {
        return mySql.as("outbox_application");
    }
}
