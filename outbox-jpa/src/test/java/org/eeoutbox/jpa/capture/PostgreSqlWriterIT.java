package org.eeoutbox.jpa.capture;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("smoke")
@Tag("guard")
class PostgreSqlWriterIT extends WriterContract {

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
    DataSource application() {
        return postgres.as("outbox_application");
    }

    @Override
    void enterTenant(Connection connection) throws SQLException {
        Sql.verbatim(connection).execute("SET search_path = acme, public");
    }
}
