package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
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
    void aMigrationThatLosesTheRaceForAnEmptyDatabaseFails() {
        assertThatThrownBy(() -> placeAnOrder(Map.of("outbox.schema", "create"), Migrations.WithFlyway.class))
                .hasMessageContainingAll("WithFlyway failed at startup", "non-empty schema");
    }
}
