package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    /** The events are due at once, one after the other. */
    private void schedule(int from, int to) {
        Instant due = Instant.now().minusSeconds(60);
        commit(IntStream.rangeClosed(from, to)
                .mapToObj(n -> placed(n)
                        .unordered()
                        .availableAt(due.plusMillis(n))
                        .cancellable()
                        .build())
                .toArray());
    }

    /** Hands the node another service's events, and returns their acks. */
    private static List<CompletableFuture<Void>> receive(Node node) {
        return IntStream.rangeClosed(1, EVENTS)
                .mapToObj(n -> new OutboxEvent(
                        UUID.randomUUID(),
                        placed(n).build(),
                        OptionalLong.of(n),
                        OptionalLong.of(n - 1),
                        Instant.now(),
                        0,
                        n))
                .map(event -> node.receive(Envelope.of(event, "/other")))
                .toList();
    }

    private static OutboxMessage.Builder placed(int quantity) {
        return OutboxMessage.about("order", "42")
                .type("order.placed")
                .channel("orders")
                .json("{\"order\":\"42\",\"quantity\":" + quantity + "}");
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
        assertThat(pause("billing")).contains("the other consumers go on").doesNotContain("release");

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
    void aNodeWithoutARelayObeysAPause() throws SQLException {
        Node node = deploy(Source.CONNECTOR, "retry");
        assertThat(pause("billing")).contains("The events stay in the broker");

        List<CompletableFuture<Void>> acks = receive(node);
        node.awaitHeartbeats(20);
        assertThat(database.strings("SELECT name FROM effect")).isEmpty();
        assertThat(acks).noneMatch(CompletableFuture::isDone);

        resume("billing");
        awaitInOrder("billing");
        eventually(() -> acks.stream().allMatch(CompletableFuture::isDone));
    }

    /** Its connectors would otherwise connect, and take messages that nobody processes. */
    @Test
    void aNodeKnowsThePausesAsSoonAsItHasStarted() {
        deploy(Source.CONNECTOR, "retry");
        pause("billing");
        stopNodes();

        assertThat(startWithoutHeartbeats(new Link()).isPaused("billing")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, park", "LOCAL, retry", "CONNECTOR, park", "CONNECTOR, retry"})
    void aNodeThatStartsDuringAnOutageObeysThePause(Source source, String onFailure) throws SQLException {
        deploy(source, onFailure);
        pause("billing");
        stopNodes();
        Link link = new Link();
        link.setCut(true);
        Node node = startNode(link);

        endOutageWithEventsWaiting(node, source, onFailure);
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, park", "CONNECTOR, retry"})
    void aNodeThatWasCutOffObeysThePauseThatWasSetMeanwhile(Source source, String onFailure) throws SQLException {
        Node node = deploy(source, onFailure);
        node.link.setCut(true);
        node.awaitHeartbeats(3);
        assertThat(operations.pauseConsumer("orders", "billing", WHY).done()).isTrue();

        endOutageWithEventsWaiting(node, source, onFailure);
    }

    /** The mailer has no inbox, so the channel makes calls during an outage. The first of them finds the database back. */
    @Test
    void aDatabaseThatReturnsJustBeforeACallDoesNotLetThePausedOneThrough() throws SQLException {
        deploy(Source.CONNECTOR, "retry");
        pause("billing");
        stopNodes();
        Link link = new Link();
        link.setCut(true);
        Node node = startNode(link);
        node.awaitHeartbeats(3);
        node.stopHeartbeats();
        node.engine().observe(call -> {
            link.setCut(false);
            return failure -> {};
        });

        receive(node);

        eventually(() -> node.isPaused("billing") || !Shop.SEEN.isEmpty());
        assertThat(Shop.SEEN).isEmpty();
        resume("billing");
        node.startHeartbeats();
        awaitInOrder("billing");
    }

    /** A broker's messages are retried without a heartbeat, so none comes to help. */
    private void endOutageWithEventsWaiting(Node node, Source source, String onFailure) throws SQLException {
        if (source == Source.LOCAL) {
            place(1, EVENTS);
        } else {
            receive(node);
        }
        node.awaitHeartbeats(10);
        if (source == Source.CONNECTOR) {
            node.stopHeartbeats();
        }
        node.link.setCut(false);

        eventually(() -> node.isPaused("billing") || !Shop.SEEN.isEmpty());
        if (onFailure.equals("park")) {
            awaitInOrder("shipping");
        }
        assertThat(Shop.SEEN).isEmpty();

        resume("billing");
        node.startHeartbeats();
        awaitInOrder("billing");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "CONNECTOR"})
    void deliveryGoesOnWhileOnlyThePausesCannotBeRead(Source source) throws SQLException {
        deploy(source, "retry");
        stopNodes();
        database.execute("ALTER TABLE outbox_subscription RENAME TO unreadable");
        try {
            Node node = startNode();
            if (source == Source.LOCAL) {
                place(1, EVENTS);
            } else {
                receive(node);
            }
            awaitInOrder("billing");
        } finally {
            database.execute("ALTER TABLE unreadable RENAME TO outbox_subscription");
        }
    }

    /** The first call is slow, so that a later event would pass it if it could. So could one that comes due during that call. */
    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LOOPBACK"})
    void scheduledEventsKeepTheirOrderThroughAPause(Source source) throws SQLException {
        deploy(source, "park");
        pause("billing");
        schedule(1, 5);
        eventually(() -> effectsOf("shipping").size() == 5);
        List<Integer> finished = new CopyOnWriteArrayList<>();
        Semaphore firstCall = new Semaphore(0);
        Shop.billing = event -> {
            if (event.quantity() == 1) {
                firstCall.acquireUninterruptibly();
            }
            finished.add(event.quantity());
        };

        try {
            resume("billing");
            eventually(firstCall::hasQueuedThreads);
            schedule(6, 6);
            eventually(() -> effectsOf("shipping").size() == 6);
        } finally {
            firstCall.release(EVENTS);
        }

        awaitDrained();
        assertThat(finished).containsExactly(1, 2, 3, 4, 5, 6);
        assertThat(effectsOf("billing")).hasSize(6);

        schedule(7, 7);
        eventually(() -> effectsOf("billing").size() == 7);
        assertThat(find(EventState.PUBLISHED, "orders@billing")).hasSize(6);
    }

    @Test
    void aScheduledEventThatFailsAfterAPauseBlocksNoOther() throws SQLException {
        deploy(Source.LOCAL, "park");
        pause("billing");
        schedule(1, 5);
        eventually(() -> effectsOf("shipping").size() == 5);
        Shop.billing = event -> {
            if (event.quantity() == 2) {
                throw new IllegalStateException("The tax service rejects it.");
            }
        };

        resume("billing");
        eventually(() -> !find(EventState.QUARANTINED, "orders@billing").isEmpty());
        schedule(6, 6);
        place(7, 7);

        awaitDrained();
        assertThat(effectsOf("billing")).contains("billing 7");
        assertThat(effectsOf("billing"))
                .filteredOn(effect -> !effect.equals("billing 7"))
                .containsExactly("billing 1", "billing 3", "billing 4", "billing 5", "billing 6");
    }

    @Test
    void aReleaseWithoutThePausedConsumerWarnsAndIsShownToDeliver() throws SQLException {
        deploy(Source.LOCAL, "retry", Shop.Crm.class);
        pause("crm");
        place(1, EVENTS);
        assertThat(status("orders").state()).isEqualTo(ChannelStatus.State.PAUSED);

        try (ConsumerWarnings warnings = new ConsumerWarnings()) {
            Node node = redeploy(Source.LOCAL, "retry");
            awaitInOrder("billing");
            node.awaitHeartbeats(3);

            assertThat(warnings.lines())
                    .filteredOn(line -> line.startsWith("OUTBOX-372"))
                    .singleElement(STRING)
                    .startsWith("OUTBOX-372 The consumer 'crm' of channel 'orders' is paused")
                    .contains("'billing'", "outboxctl resume orders --consumer crm");
        }
        eventually(() -> status("orders").state() == ChannelStatus.State.OK);
        assertThat(status("orders").reason()).contains("without the paused consumer 'crm'");

        pause("billing");
        assertThat(status("orders").state()).isEqualTo(ChannelStatus.State.PAUSED);
        assertThat(status("orders").reason())
                .startsWith("The consumer 'billing'")
                .endsWith("OPS-19");

        assertThat(resume("crm")).contains("only if another one still has it").doesNotContain("that it has missed");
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
