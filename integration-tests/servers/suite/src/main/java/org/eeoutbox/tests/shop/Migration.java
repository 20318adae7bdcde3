package org.eeoutbox.tests.shop;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.eeoutbox.lab.OutboxScripts;

/** Makes the outbox's tables when the application starts, as Flyway or Liquibase would. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class Migration {

    static final String SCHEMA = "migrated";

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    private DataSource dataSource;

    @PostConstruct
    void migrate() {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP SCHEMA IF EXISTS " + SCHEMA + " CASCADE");
            statement.execute("CREATE SCHEMA " + SCHEMA);
            statement.execute("SET search_path TO " + SCHEMA);
            for (String script : OutboxScripts.of("postgresql")) {
                statement.execute(script);
            }
            statement.execute("RESET search_path");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
