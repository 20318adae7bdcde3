package org.eeoutbox.tests.reprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.tests.reprocess.Shop.Placed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What pausing one consumer does to the calls of two nodes, and to the consumers' tables. */
abstract class PauseContract extends Deployed {

    private static final int EVENTS = 30;

    private OutboxInspection inspection() {
        return new OperationsDatabase(database.operator, database.schema).inspectAs("olga");
    }

    private String pause(String consumer) {
        Outcome outcome = operations.pauseConsumer("orders", consumer, WHY);
        assertThat(outcome.done()).as(outcome.explanation()).isTrue();
        eventually(() -> nodes.stream().allMatch(node -> node.isPaused(consumer)));
        return outcome.explanation();
    }

    private String resume(String consumer) {
        Outcome outcome = operations.resumeConsumer("orders", consumer, WHY);
        assertThat(outcome.done()).as(outcome.explanation()).isTrue();
        return outcome.explanation();
    }

    private void place(int from, int to) {
        commit(IntStream.rangeClosed(from, to)
                .mapToObj(n -> new Placed("42", n))
                .toArray());
    }

    private List<String> effectsOf(String consumer) throws SQLException {
        return database.strings("SELECT name FROM effect WHERE name LIKE ? ORDER BY id", consumer + " %");
    }

    private void awaitInOrder(String consumer) throws SQLException {
        eventually(() -> effectsOf(consumer).size() >= EVENTS);
        assertThat(effectsOf(consumer))
                .isEqualTo(IntStream.rangeClosed(1, EVENTS)
                        .mapToObj(n -> consumer + " " + n)
                        .toList());
    }

    private ChannelStatus status(String channel) {
        return inspection().overview().channels().stream()
                .filter(each -> each.name().equals(channel))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LOOPBACK"})
    void withParkingTheOthersGoOnAndThePauseOutlastsARestart(Source source) throws SQLException {
        deploy(source, "park");
        startNode();
        assertThat(pause("billing")).contains("the other consumers go on", "release 5");

        place(1, 10);
        eventually(() -> find(EventState.PUBLISHED, "orders").size() == 10);
        stopNodes();
        place(11, EVENTS);
        assertThat(startNode().isPaused("billing")).isTrue();

        awaitInOrder("shipping");
        awaitInOrder("mailer");
        eventually(() -> find(EventState.PUBLISHED, "orders").size() == EVENTS);
        assertThat(Shop.SEEN).isEmpty();
        assertThat(find(EventState.PENDING, "orders@billing")).hasSize(EVENTS);
        assertThat(status("orders").state()).isEqualTo(ChannelStatus.State.OK);
        assertThat(status("orders@billing").state()).isEqualTo(ChannelStatus.State.PAUSED);
        assertThat(status("orders@billing").reason()).contains("'billing'", "olga", "OPS-19");

        resume("billing");
        awaitInOrder("billing");
        awaitDrained();
        assertThat(Shop.SEEN).hasSize(EVENTS);
        assertThat(inspection().pausedConsumers()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LOOPBACK"})
    void withoutParkingAllWaitUntilTheLastIsResumed(Source source) throws SQLException {
        Node node = deploy(source, "retry");
        assertThat(pause("billing")).contains("these consumers wait too: Mailer, shipping.");
        pause("Mailer");
        place(1, EVENTS);

        assertThat(resume("billing")).contains("waits until these are resumed too: Mailer.");
        eventually(() -> !node.isPaused("billing"));
        node.awaitHeartbeats(60);
        assertThat(database.strings("SELECT name FROM effect")).isEmpty();
        assertThat(database.strings(
                        "SELECT channel FROM outbox_waiting UNION ALL SELECT channel FROM outbox_quarantine"))
                .isEmpty();
        assertThat(status("orders").state() == ChannelStatus.State.PAUSED).isEqualTo(source == Source.LOCAL);

        resume("Mailer");
        for (String consumer : List.of("billing", "shipping", "mailer")) {
            awaitInOrder(consumer);
        }
    }

    /** The quarantined event keeps its place, and an operator's retry waits for the consumer too. */
    @Test
    void aPauseAfterAFailureUsesNoAttempts() throws SQLException {
        Shop.billing = event -> {
            throw new IllegalStateException("The tax service is down.");
        };
        Node node = deploy(Source.LOCAL, "park");
        place(1, 1);
        eventually(() -> !find(EventState.QUARANTINED, "orders@billing").isEmpty());
        pause("billing");
        Shop.SEEN.clear();
        place(2, EVENTS);

        assertThat(operations.republish(quarantined("orders@billing"), WHY).explanation())
                .contains("once the consumer 'billing' is resumed");
        awaitInOrder("shipping");
        node.awaitHeartbeats(10);
        assertThat(Shop.SEEN).isEmpty();

        Shop.billing = event -> {};
        resume("billing");
        awaitInOrder("billing");
    }

    @Test
    void aNodeWithoutARelayObeysAPause() {
        Node node = deploy(Source.CONNECTOR, "retry");

        assertThat(pause("billing")).contains("The events stay in the broker");
        resume("billing");

        eventually(() -> !node.isPaused("billing"));
    }

    @Test
    void everyDecisionIsAuditedAndADryRunChangesNothing() throws SQLException {
        deploy(Source.LOCAL, "park");
        assertThat(operations.pauseConsumer("orders", "billing", WHY.asDryRun()).done())
                .isTrue();
        assertThat(inspection().pausedConsumers()).isEmpty();

        Outcome misspelt = operations.pauseConsumer("orders", "biling", WHY);
        assertThat(misspelt.done()).isFalse();
        assertThat(misspelt.explanation()).contains("Known consumers:", "'billing' of 'orders'");
        assertThat(operations.resumeConsumer("orders", "billing", WHY).done()).isFalse();
        pause("billing");
        assertThat(operations.pauseConsumer("orders", "billing", WHY).done()).isFalse();

        assertThat(inspection().pausedConsumers())
                .singleElement()
                .satisfies(
                        pause -> assertThat(List.of(pause.channel(), pause.consumer(), pause.actor(), pause.reason()))
                                .containsExactly("orders", "billing", "olga", "OPS-19"));
        assertThat(database.strings("SELECT CONCAT(action, ' ', channel, ' ', actor) FROM outbox_audit WHERE done"))
                .containsExactly("pause-consumer orders@billing olga");
        assertThat(database.strings("SELECT action FROM outbox_audit WHERE NOT done"))
                .hasSize(3);
    }

    @Test
    void theOverviewWorksBeforeTheRolesAreRenewed() throws SQLException {
        deploy(Source.LOCAL, "park");
        database.execute("REVOKE SELECT, UPDATE ON outbox_subscription FROM outbox_operator");
        try {
            assertThat(status("orders").state()).isEqualTo(ChannelStatus.State.OK);
        } finally {
            database.execute("GRANT SELECT, UPDATE ON outbox_subscription TO outbox_operator");
        }
    }
}
