package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("smoke")
class PostgreSqlStepsIT extends IncidentContract {

    @AutoClose
    private static PostgreSqlServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgreSqlServer.startPooled();
    }

    @Override
    DataSource owner() {
        return postgres.owner();
    }

    @Override
    DataSource asEraser() {
        return postgres.as("outbox_operator", "outbox_eraser");
    }

    @Override
    DataSource as(String role) {
        return postgres.as(role);
    }
}
