package org.eeoutbox.jpa.operations;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlRoles;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

class PostgreSqlParkingIT extends ParkingContract {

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
}
