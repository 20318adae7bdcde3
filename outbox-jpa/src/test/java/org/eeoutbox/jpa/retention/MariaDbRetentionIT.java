package org.eeoutbox.jpa.retention;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MariaDbServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class MariaDbRetentionIT extends SharedTablesContract {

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
    DataSource dataSource() {
        return mariaDb.owner();
    }

    @Override
    DataSource ofRelay() {
        return mariaDb.as("outbox_relay");
    }

    @Override
    DataSource ofApplication() {
        return mariaDb.as("outbox_application");
    }
}
