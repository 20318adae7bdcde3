package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class PostgreSqlStepsIT extends IncidentContract {

    @AutoClose
    private static PostgreSqlServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgreSqlServer.startPooled();
    }

    @Override
    DataSource owner() {
        return postgres.owner();
    }

    @Override
    DataSource asEraser() {
        return postgres.as("outbox_operator", "outbox_eraser");
    }

    @Override
    DataSource as(String role) {
        return postgres.as(role);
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
