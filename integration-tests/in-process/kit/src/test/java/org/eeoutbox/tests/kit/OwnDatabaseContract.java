package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What works on each database server, which a subclass chooses. */
abstract class OwnDatabaseContract {
    @Inject
    TestOutbox outbox;

    @Inject
    Shop.Orders orders;

    @Inject
    Shop.Billing billing;

    @Resource
    DataSource source;

    /** Only the migration's table has the constraint. */
    private void assertUsesTheMigratedTable() {
        orders.place("tea");
        orders.place("gin");

        assertThatThrownBy(outbox::relay).hasStackTraceContaining("no_gin");
        assertThat(billing.billed()).contains("tea").doesNotContain("gin");
    }

    List<String> query(String sql) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return Sql.verbatim(connection).strings(sql);
        }
    }

    @Nested
    class OnEclipseLink extends TestOutboxContract {}

    @Nested
    @OutboxTest(config = Shop.HIBERNATE)
    @Tag("full")
    class OnHibernate extends TestOutboxContract {}

    @Nested
    @OutboxTest(beans = Migrations.WithFlyway.class, config = Shop.HIBERNATE)
    class WithFlyway {
        @Test
        void usesItsTables() {
            assertUsesTheMigratedTable();
        }

        @Nested
        @OutboxTest(exclude = Migrations.WithFlyway.class)
        class Excluded {
            @Test
            void theTablesComeFromTheEntities() {
                orders.place("gin");
                outbox.relay();
                assertThat(billing.billed()).containsExactly("gin");
            }
        }
    }

    @Nested
    @OutboxTest(beans = Migrations.WithLiquibase.class)
    class WithLiquibase {
        @Test
        void usesItsTables() {
            assertUsesTheMigratedTable();
            assertThat(billing.billed()).contains("sample");
        }
    }

    @Nested
    @OutboxTest(beans = Migrations.WithTheOutboxsScripts.class, config = "outbox.schema=await")
    class WithTheOutboxsScripts {
        @Test
        void theMigrationCreatesAllTables() throws SQLException {
            assertUsesTheMigratedTable();
            assertThat(query("SELECT script FROM flyway_outbox_history")).contains("v1.sql");
        }
    }
}
