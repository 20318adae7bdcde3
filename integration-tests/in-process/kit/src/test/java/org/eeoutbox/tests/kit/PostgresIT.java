package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = Shop.class, database = LabDatabase.OnPostgres.class)
@Tag("smoke")
class PostgresIT extends OwnDatabaseContract {
    @Nested
    @OutboxTest(beans = Sales.class)
    class NativeSql {
        @BeforeEach
        void sellOnce() throws SQLException {
            try (Connection connection = source.getConnection()) {
                Sql.verbatim(connection).execute("CREATE TABLE sales (item varchar(20) PRIMARY KEY, sold integer)");
                Sql.verbatim(connection).execute("INSERT INTO sales VALUES ('tea', 1), ('jam', 1)");
            }
        }

        @Test
        void anUpsertWorks() throws SQLException {
            orders.place("tea");
            outbox.relay();

            assertThat(query("SELECT sold FROM sales WHERE item = 'tea'")).containsExactly("2");
        }

        @Test
        void aRefusedCommitEndsWithTheDatabasesError() throws SQLException {
            try (Connection connection = source.getConnection()) {
                Sql.verbatim(connection)
                        .execute(
                                "ALTER TABLE invoice ADD CONSTRAINT on_sale FOREIGN KEY (item) REFERENCES sales DEFERRABLE INITIALLY DEFERRED");
                Sql.verbatim(connection)
                        .execute(
                                "ALTER TABLE sales ADD CONSTRAINT billed FOREIGN KEY (item) REFERENCES invoice DEFERRABLE INITIALLY DEFERRED NOT VALID");
            }
            orders.place("gin");

            assertThatThrownBy(outbox::relay).hasMessageFindingMatch("Root cause: .*violates foreign key");
        }

        @Test
        void aCaughtDuplicateKeyFailsTheTest() {
            orders.place("jam");

            assertThatThrownBy(outbox::relay)
                    .hasMessageStartingWith("The consumer 'sales'")
                    .hasStackTraceContaining("abort");
        }
    }

    @ApplicationScoped
    public static class Sales {
        @Resource
        DataSource source;

        @Incoming("orders")
        @Idempotent("sales")
        public void on(Shop.OrderPlaced event) throws SQLException {
            String onConflict =
                    event.item().equals("tea") ? " ON CONFLICT (item) DO UPDATE SET sold = sales.sold + 1" : "";
            try (Connection connection = source.getConnection()) {
                Sql.verbatim(connection).update("INSERT INTO sales VALUES (?, 1)" + onConflict, event.item());
            } catch (SQLException e) {
                if (!"23505".equals(e.getSQLState())) {
                    throw e;
                }
            }
        }
    }
}
