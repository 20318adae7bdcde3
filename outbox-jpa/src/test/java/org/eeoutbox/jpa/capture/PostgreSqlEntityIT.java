package org.eeoutbox.jpa.capture;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlRoles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

class PostgreSqlEntityIT extends EntityContract {

    private static EmbeddedPostgres postgres;

    @BeforeAll
    static void start() throws IOException {
        postgres = EmbeddedPostgres.start();
    }

    @AfterAll
    static void stop() throws IOException {
        postgres.close();
    }

    @AfterEach
    void drop() throws SQLException {
        execute(
                "DROP SCHEMA IF EXISTS public, tenant CASCADE; CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO public");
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
    String enterTenant() {
        return "SET search_path = tenant, public";
    }
}
