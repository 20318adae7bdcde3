package org.eeoutbox.tests.debezium;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.eeoutbox.jpa.retention.ReadEvents;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The outbox warns of the two problems that Kafka Connect's task status does not show. */
class ReaderWarningsIT {

    private final Logger logger = Logger.getLogger("org.eeoutbox.retention");
    private final List<String> logged = new ArrayList<>();
    private OutboxDatabase database;
    private long nanos;

    @BeforeEach
    void start() throws SQLException {
        database = new OutboxDatabase();
        logger.setFilter(entry -> logged.add(new SimpleFormatter().formatMessage(entry)));
    }

    @AfterEach
    void stop() {
        logger.setFilter(null);
        database.close();
    }

    @Test
    void warnsOnceIfSkippedEventsCouldNotBeReplayed() {
        database.openNode(Duration.ZERO, () -> nanos, "orders").open();
        assertThat(logged).singleElement().asString().startsWith("OUTBOX-133 'outbox.retention' is 0");
    }

    @Test
    void warnsOfAStalledReaderOnlyWhileEventsWait() throws SQLException {
        ReadEvents node = database.openNode(Duration.ofDays(1), () -> nanos, "orders");
        pollForMinutes(node, 10);
        database.commit("orders", 10);
        pollForMinutes(node, 5);
        assertThat(logged).as("idle time does not count").isEmpty();

        pollForMinutes(node, 5);
        assertThat(logged).singleElement().asString().contains("OUTBOX-134", "'debezium_outbox'", "heartbeat topic");
        pollForMinutes(node, 5);
        assertThat(logged).hasSize(2);

        // One round confirms the position noted while idle, the next the event's.
        for (int round = 0; round < 2; round++) {
            database.execute("SET synchronous_commit = on; SELECT pg_logical_emit_message(true, 'test', '')");
            database.execute("SELECT count(*) FROM pg_logical_slot_get_binary_changes('debezium_outbox', NULL, NULL,"
                    + " 'proto_version', '1', 'publication_names', 'dbz_publication')");
            node.follow();
        }
        pollForMinutes(node, 10);
        assertThat(database.texts("SELECT id FROM outbox_event")).isEmpty();
        assertThat(logged).hasSize(2);
    }

    private void pollForMinutes(ReadEvents node, int minutes) {
        for (int i = 0; i < minutes; i++) {
            nanos += Duration.ofMinutes(1).toNanos();
            node.follow();
        }
    }
}
