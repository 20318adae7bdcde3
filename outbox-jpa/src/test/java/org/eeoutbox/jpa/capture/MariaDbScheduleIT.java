package org.eeoutbox.jpa.capture;

import javax.sql.DataSource;
import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.MariaDbServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("full")
class MariaDbScheduleIT extends ScheduleContract {

    private static InnoDbServer server;

    @BeforeAll
    static void start() {
        server = MariaDbServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Override
    DataSource owner() {
        return server.dataSource();
    }

    @Override
    DataSource as(String role) {
        return server.as(role);
    }
}
