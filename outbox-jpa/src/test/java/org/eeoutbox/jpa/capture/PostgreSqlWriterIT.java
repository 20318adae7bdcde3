package org.eeoutbox.jpa.capture;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlRoles;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class PostgreSqlWriterIT extends WriterContract {

    private static EmbeddedPostgres postgres;

    @BeforeAll
    static void start() throws IOException {
        postgres = EmbeddedPostgres.start();
    }

    @AfterAll
    static void stop() throws IOException {
        postgres.close();
    }

    @Override
    DataSource owner() {
        return postgres.getPostgresDatabase();
    }

    @Override
    DataSource application() {
        return PostgreSqlRoles.as("outbox_application", postgres);
    }

    @Override
    void enterTenant(Connection connection) throws SQLException {
        Sql.verbatim(connection).execute("SET search_path = acme, public");
    }
}
