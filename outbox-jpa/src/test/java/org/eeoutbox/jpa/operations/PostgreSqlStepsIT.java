package org.eeoutbox.jpa.operations;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlRoles;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PostgreSqlStepsIT extends ErasureContract {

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
    DataSource asEraser() throws SQLException {
        tables.execute("GRANT outbox_operator TO outbox_eraser");
        return as("outbox_eraser");
    }

    @Override
    DataSource as(String role) {
        return PostgreSqlRoles.as(role, postgres);
    }

    @Test
    void aRelayOfTheFirstReleaseContinuesALongQueueInOrder() throws Exception {
        operations.discard(queue("a", 1_030).id(), WHY);
        step(20);
        tables.pending(Event.of("a", 1_031));
        try (ReleasedStore released = new ReleasedStore("b4be424")) {
            ackAll(claim(released.on(owner(), 8), 20));
            assertPublished("a", 12, 1L);
            ackAll(claim(released.on(owner(), 8), 20));
        }
        drain();
        assertPublished("a", 1_031, 1L);
    }
}
