package org.eeoutbox.jpa;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Locale;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives a test class a new schema in the database at {@code -Doutbox.tests.url}, and drops it afterwards. Without that
 * property, the class is skipped. Where the driver has no schemas, as on MySQL, it creates a database instead.
 */
@NullMarked
public final class ScratchSchema implements ExecutionCondition, BeforeAllCallback, AfterAllCallback {

    private static final String URL = System.getProperty("outbox.tests.url", "");
    private static final @Nullable String USER = System.getProperty("outbox.tests.user");

    /** Not a property, since Failsafe writes those into its reports. */
    private static final @Nullable String PASSWORD = System.getenv("OUTBOX_TESTS_PASSWORD");

    /** The inbox's contract has 64 consumers at once. */
    private static final int CONNECTIONS = 70;

    private final HikariDataSource pool = new HikariDataSource();
    private @Nullable String drop;

    /** Its connections have the scratch schema as their default. */
    public DataSource dataSource() {
        return pool;
    }

    /** The name of the database's dialect, such as {@code postgresql}. */
    public String dialect() {
        try (Connection connection = pool.getConnection()) {
            return Dialect.of(connection).name();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return URL.isBlank()
                ? ConditionEvaluationResult.disabled("Needs -Doutbox.tests.url")
                : ConditionEvaluationResult.enabled("A database is given");
    }

    @Override
    public void beforeAll(ExtensionContext context) throws SQLException {
        pool.setJdbcUrl(URL);
        pool.setUsername(USER);
        pool.setPassword(PASSWORD);
        pool.setMinimumIdle(0);
        pool.setMaximumPoolSize(CONNECTIONS);
        String name = create();
        // A driver may ignore setSchema, and the contracts would then empty the tables of the user's own schema.
        try (Connection connection = pool.getConnection()) {
            if (!name.equals(connection.getSchema()) && !name.equals(connection.getCatalog())) {
                throw new IllegalStateException("The driver did not switch to the schema " + name
                        + ", so no test was run. Add this database's way of doing that to ScratchSchema.");
            }
        }
    }

    private String create() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL, USER, PASSWORD)) {
            String name = "scratch_" + UUID.randomUUID().toString().substring(0, 8);
            if (connection.getMetaData().storesUpperCaseIdentifiers()) {
                name = name.toUpperCase(Locale.ROOT);
            }
            if (connection.getMetaData().supportsSchemasInTableDefinitions()) {
                Sql.verbatim(connection).execute("CREATE SCHEMA " + name);
                drop = "DROP SCHEMA " + name + " CASCADE";
                pool.setSchema(name);
            } else {
                Sql.verbatim(connection).execute("CREATE DATABASE " + name);
                drop = "DROP DATABASE " + name;
                pool.setCatalog(name);
            }
            return name;
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws SQLException {
        pool.close();
        if (drop != null) {
            try (Connection connection = DriverManager.getConnection(URL, USER, PASSWORD)) {
                Sql.verbatim(connection).execute(drop);
            }
        }
    }
}
