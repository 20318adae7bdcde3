package org.eeoutbox.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.inject.Produces;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.jpa.capture.JdbcParking;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.presence.JdbcNodeDirectory;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.nodes.Node.Step;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.spi.OutboxStore;
import org.h2.jdbcx.JdbcDataSource;

/** The nodes' tables in H2, in which an operator pauses their consumer. */
class Pause {

    private static final int SHARDS = 8;
    private static final Intent WHY = Intent.because("a test");

    private static volatile Schema schema;

    /** Gives the nodes that start from now on empty tables. */
    static void createTables() {
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        schema = new Schema(h2, Schema.Mode.CREATE, TableNames.DEFAULT);
    }

    static void begin() {
        assertDone(operations().pauseConsumer("steps", "Consumer", WHY));
    }

    static void end() {
        assertDone(operations().resumeConsumer("steps", "Consumer", WHY));
    }

    /** Stores an event for the relay. Parking writes the same rows as capture, and needs no JTA transaction. */
    static void store(Step step) {
        OutboxMessage message = OutboxMessage.about("thing", step.aggregate())
                .type("step")
                .channel("steps")
                .json(step.json())
                .build();
        assertThat(new Pause().parking().park(UUID.randomUUID(), message, false, null))
                .isPresent();
    }

    private static OutboxOperations operations() {
        return new OperationsDatabase(schema.dataSource(), schema).as("olga");
    }

    private static void assertDone(Outcome outcome) {
        assertThat(outcome.done()).as(outcome.explanation()).isTrue();
    }

    @Produces
    NodeDirectory nodes() {
        return new JdbcNodeDirectory(schema.runner(schema.dataSource()));
    }

    @Produces
    Parking parking() {
        return new JdbcParking(schema.dataSource(), schema, SHARDS);
    }

    @Produces
    OutboxStore outbox() {
        return new JdbcOutboxStore(schema.dataSource(), schema, SHARDS, true);
    }
}
