package org.eeoutbox.jpa;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import javax.sql.DataSource;
import org.eeoutbox.lab.Postgres;

/** The roles of the script roles.sql, so that tests see whether each part of the outbox gets by with its own. */
public final class PostgreSqlRoles {

    private static final String SCRIPT = "/META-INF/outbox/ddl/postgresql/roles.sql";

    private PostgreSqlRoles() {}

    /** Runs the script, which two sessions cannot do at once, and connects as one of the roles. The tables must be there. */
    public static synchronized DataSource as(String role, Postgres postgres) {
        try (InputStream script = PostgreSqlRoles.class.getResourceAsStream(SCRIPT);
                Connection owner = postgres.dataSource().getConnection();
                Statement statement = owner.createStatement()) {
            statement.execute(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return postgres.dataSource("postgres", "postgres", Map.of("options", "-c role=" + role));
    }
}
