package org.eeoutbox.jpa.capture;

import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("smoke")
class PostgreSqlScheduleIT extends ScheduleContract {

    private static PostgreSqlServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgreSqlServer.start();
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Override
    DataSource owner() {
        return postgres.owner();
    }

    @Override
    DataSource as(String role) {
        return postgres.as(role);
    }
}
