package org.eeoutbox.jpa.capture;

import static org.eeoutbox.jpa.DatabaseServer.execute;

import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The tenant's database is a copy, so even the time of its creation is the same. */
@Tag("smoke")
class PostgreSqlRouteIT extends RouteContract {

    private static PostgreSqlServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgreSqlServer.start();
        postgres.install();
        execute(postgres.superuser(), "CREATE DATABASE acme TEMPLATE postgres");
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Override
    DataSource home() {
        return postgres.superuser();
    }

    @Override
    DataSource homeByAnotherUrl() {
        return postgres.as("outbox_application");
    }

    @Override
    DataSource tenant() {
        return postgres.embedded().dataSource("postgres", "acme");
    }

    @Override
    void reset() {
        for (DataSource database : List.of(home(), tenant())) {
            execute(database, "DELETE FROM outbox_event", "DELETE FROM outbox_shard", "DELETE FROM outbox_channel");
        }
    }
}
