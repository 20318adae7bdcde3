package org.eeoutbox.tests.kit;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import liquibase.command.CommandScope;
import liquibase.database.DatabaseFactory;
import liquibase.database.jvm.JdbcConnection;
import org.eeoutbox.jpa.dialect.Dialect;
import org.flywaydb.core.Flyway;

/** The ways in which applications migrate at startup. */
final class Migrations {
    private Migrations() {}

    /** Has no baseline, so it needs an empty database. */
    @Singleton
    @Startup
    @TransactionManagement(TransactionManagementType.BEAN)
    public static class WithFlyway {
        @Resource(lookup = "jdbc/shop")
        DataSource source;

        @PostConstruct
        void migrate() {
            Scripts.ofShop(source);
        }
    }

    @Singleton
    @Startup
    @TransactionManagement(TransactionManagementType.BEAN)
    public static class WithTheOutboxsScripts {
        @Resource(lookup = "jdbc/shop")
        DataSource source;

        @PostConstruct
        void migrate() {
            Scripts.ofShop(source);
            Scripts.ofOutbox(source);
        }
    }

    /** Also fires an event, before the outbox has looked for its tables. */
    @ApplicationScoped
    public static class WithLiquibase {
        @Resource(lookup = "jdbc/shop")
        DataSource source;

        void migrate(@Observes @Initialized(ApplicationScoped.class) Object start, Shop.Orders orders)
                throws Exception {
            System.setProperty("liquibase.analytics.enabled", "false");
            try (Connection connection = source.getConnection()) {
                new CommandScope("update")
                        .addArgumentValue(
                                "database",
                                DatabaseFactory.getInstance()
                                        .findCorrectDatabaseImplementation(new JdbcConnection(connection)))
                        .addArgumentValue("changelogFile", "db/changelog.yaml")
                        .execute();
            }
            orders.place("sample");
        }
    }

    /** No bean, so the kit has to follow the beans' references to find Flyway. */
    static final class Scripts {
        private Scripts() {}

        static void ofShop(DataSource source) {
            Flyway.configure().dataSource(source).load().migrate();
        }

        static void ofOutbox(DataSource source) {
            try (Connection connection = source.getConnection()) {
                Flyway.configure()
                        .dataSource(source)
                        .locations("classpath:META-INF/outbox/ddl/"
                                + Dialect.of(connection).name())
                        .sqlMigrationPrefix("v")
                        .table("flyway_outbox_history")
                        .baselineOnMigrate(true)
                        .baselineVersion("0")
                        .load()
                        .migrate();
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
