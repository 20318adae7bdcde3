package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.junit.jupiter.api.Test;

class PostgresScratchIT extends ScratchDatabaseContract {
    @Override
    DatabaseServer startServer() {
        return Postgres.startNonDurable();
    }

    @Test
    void theSchemaOfTheUrlIsCreated() throws Exception {
        placeAnOrder(Map.of(URL, server.jdbcUrl() + "?currentSchema=shop"));
    }

    @Test
    void anOrdinaryUserDropsTheDatabaseDespiteAutovacuumAndALeakedConnection() throws Exception {
        execute("CREATE USER vacuumed CREATEDB");
        execute("ALTER SYSTEM SET autovacuum_naptime = 1");
        execute("SELECT pg_reload_conf()");
        Connection leaked;
        try (Container container = new Container();
                Connection administrator = server.dataSource().getConnection()) {
            container.start(
                    Deployment.of(getClass()).change(List.of(Shop.class), List.of()),
                    Map.of(URL, server.jdbcUrl(), USER, "vacuumed"));
            try (Connection pooled = container.dataSource().getConnection()) {
                leaked = DriverManager.getConnection(pooled.getMetaData().getURL(), "vacuumed", "");
            }
            // These settings make the table's vacuum take minutes.
            Sql.verbatim(leaked)
                    .execute(
                            "CREATE TABLE slow WITH (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1,"
                                    + " fillfactor = 10) AS SELECT generate_series(1, 20000)");
            Sql.verbatim(leaked).execute("SELECT pg_stat_force_next_flush()");
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> !Sql.verbatim(administrator)
                            .strings("SELECT query FROM pg_stat_activity WHERE query LIKE 'autovacuum:%slow'")
                            .isEmpty());
        }
        try (leaked) {
            assertThat(leaked.isValid(30)).isFalse();
        }
    }

    @Test
    void aMigrationThatLosesTheRaceForAnEmptyDatabaseFails() {
        assertThatThrownBy(() -> placeAnOrder(Map.of("outbox.schema", "create"), Migrations.WithFlyway.class))
                .hasMessageContainingAll("WithFlyway failed at startup", "non-empty schema");
    }
}
