package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.UUID;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Without parking, billing and the mailer fail on one event, whose row has the error of only one of them. */
@NullMarked
@Tag("smoke")
class PostgreSqlSharedEventIT extends Deployed {

    private static final String ALL = "for all consumers of the channel: 'Mailer', 'billing', 'shipping'.";

    private UUID event;

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @BeforeEach
    void failTwoConsumers() {
        Shop.billing = PostgreSqlSharedEventIT::rejectTheFirst;
        Shop.mailer = PostgreSqlSharedEventIT::rejectTheFirst;
        deploy(Source.LOCAL, "retry");
        commit(new Placed("42", 1), new Placed("42", 2));
        eventually(() -> !find(EventState.QUARANTINED, "orders").isEmpty());
        event = quarantined("orders");
    }

    private static void rejectTheFirst(Placed placed) {
        if (placed.quantity() == 1) {
            throw new IllegalStateException("No address.");
        }
    }

    @Test
    void aSkipNamesAllConsumersAndTheOneThatHasProcessedTheEvent() throws SQLException {
        for (Intent intent : new Intent[] {WHY.asDryRun(), WHY}) {
            assertThat(operations
                            .skip(new AggregateKey("orders", "order", "42"), event, intent)
                            .explanation())
                    .endsWith("It is skipped " + ALL
                            + " It has already been processed by 'shipping', and that is not undone.");
        }

        assertThat(newEffects()).containsExactlyInAnyOrder("shipping 1", "billing 2", "mailer 2", "shipping 2");
    }

    @Test
    void aDiscardNamesThemAfterHalfAnHourWithoutANode() throws SQLException {
        stopNodes();
        database.execute("UPDATE outbox_subscription SET seen_at = seen_at - INTERVAL '31 minutes'");
        database.execute("UPDATE outbox_consumer SET seen_at = seen_at - INTERVAL '31 minutes'");

        for (Intent intent : new Intent[] {WHY.asDryRun(), WHY}) {
            assertThat(operations.discard(event, intent).explanation())
                    .contains("It is deleted " + ALL, "Whether the channel has other consumers is unknown.");
        }

        startNode();
        assertThat(newEffects()).containsExactlyInAnyOrder("shipping 1", "billing 2", "mailer 2", "shipping 2");
    }

    @Test
    void anOperatorWhoMayNotReadTheConsumersIsToldThatTheyAreUnknown() throws SQLException {
        database.execute("REVOKE SELECT ON outbox_subscription, outbox_consumer FROM outbox_operator");
        try {
            assertThat(operations.discard(event, WHY).explanation())
                    .contains("It is deleted for all consumers of the channel, which are unknown.");
        } finally {
            database.execute("GRANT SELECT ON outbox_subscription, outbox_consumer TO outbox_operator");
        }

        assertThat(find(EventState.QUARANTINED, "orders")).isEmpty();
    }
}
