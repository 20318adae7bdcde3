package org.eeoutbox.jpa.operations;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlRoles;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PostgreSqlParkingIT extends LocalRowContract {

    @AutoClose
    private static EmbeddedPostgres postgres;

    @BeforeAll
    static void start() throws IOException {
        postgres = EmbeddedPostgres.start();
    }

    @Override
    DataSource owner() {
        return postgres.getPostgresDatabase();
    }

    @Override
    DataSource as(String role) {
        return PostgreSqlRoles.as(role, postgres);
    }

    @Test
    void aReadOnlyDatabaseIsUnavailableToConsumers() throws SQLException {
        assertAvailableUnless(
                "ALTER DATABASE postgres SET default_transaction_read_only = on",
                "BEGIN READ WRITE; ALTER DATABASE postgres RESET default_transaction_read_only; COMMIT");
    }
}
