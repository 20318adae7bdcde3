package org.eeoutbox.tests.multinode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.simulation.host.Commits;
import org.eeoutbox.tests.multinode.Shop.Paid;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator's request to reprocess does to the consumers' tables, and what a failure leaves to read. */
abstract class ReprocessContract extends Deployed {

    private static final String BILLING = "orders@billing";

    private static Placed placed(int quantity) {
        return new Placed("42", quantity);
    }

    private void reprocess(UUID id, String consumer) {
        Outcome outcome = operations.reprocess(id, consumer, WHY);
        assertThat(outcome.explanation()).contains("its effect will happen again");
        assertThat(outcome.done()).isTrue();
    }

    private void assertRefused(UUID id, String consumer, String... cause) {
        Outcome outcome = operations.reprocess(id, consumer, WHY);
        assertThat(outcome.explanation()).contains(cause);
        assertThat(outcome.done()).isFalse();
    }

    private void replay(String channel) {
        EventCriteria all = EventCriteria.in(EventState.PUBLISHED)
                .channel(channel)
                .between(Instant.EPOCH, Instant.now().plusSeconds(60));
        assertThat(operations.replay(all, WHY, progress -> {}).done()).isPositive();
    }

    private static void rejectQuantity(int quantity) {
        Shop.billing = event -> {
            if (event.quantity() == quantity) {
                throw new PermanentFailureException("no such quantity", new ArithmeticException("of order 7"));
            }
        };
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, retry", "LOCAL, park", "LOOPBACK, retry", "LOOPBACK, park"})
    void oneConsumerProcessesAnEarlierEventOnceMore(Source source, String onFailure) throws SQLException {
        Node node = deploy(source, onFailure);
        Node second = startNode();
        UUID first = fire(placed(1), placed(2), placed(3)).get(0);
        assertThat(newEffects()).hasSize(9);
        List<String> channels = database.strings("SELECT channel FROM outbox_channel");
        assertThat(channels).hasSize(onFailure.equals("park") ? 4 : 1);

        assertThat(operations.reprocess(first, "billing", WHY.asDryRun()).done())
                .isTrue();
        assertThat(newEffects()).isEmpty();
        assertThat(database.strings("SELECT action FROM outbox_audit")).isEmpty();
        assertThat(database.strings("SELECT channel FROM outbox_channel")).hasSameElementsAs(channels);

        reprocess(first, "billing");
        assertThat(newEffects()).containsExactly("billing 1");
        assertThat(Shop.SEEN.get(Shop.SEEN.size() - 1)).isEqualTo(Shop.SEEN.get(0));
        assertThat(node.sentToBroker.size() + second.sentToBroker.size()).isEqualTo(source == Source.LOCAL ? 0 : 3);
        assertThat(database.strings(
                        "SELECT CONCAT(actor, ' ', action, ' ', reason, ' ', channel, ' ', aggregateid, ' ',"
                                + " origin_id) FROM outbox_audit"))
                .containsExactly("olga reprocess OPS-19 orders@billing 42 " + first);

        replay("orders");
        replay(BILLING);
        assertThat(newEffects()).containsExactlyInAnyOrder("mailer 1", "mailer 2", "mailer 3");
        fire(placed(4));
        assertThat(newEffects()).containsExactlyInAnyOrder("billing 4", "shipping 4", "mailer 4");
        reprocess(first, "billing");
        assertThat(newEffects()).containsExactly("billing 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry", "park"})
    void aCrashBetweenTheEffectAndTheSettlementRepeatsNothing(String onFailure) throws SQLException {
        Node node = deploy(Source.LOCAL, onFailure);
        UUID id = fire(placed(1)).get(0);
        newEffects();
        Shop.billing = event -> Commits.after(() -> node.link.setCut(true));

        reprocess(id, "billing");
        eventually(() -> database.strings("SELECT name FROM effect").size() == 1);
        stopNodes();
        assertThat(find(EventState.WAITING, BILLING)).hasSize(1);
        // The call may have outlasted its claim.
        database.execute("UPDATE outbox_waiting SET available_at = occurred_at");
        Shop.billing = event -> {};
        startNode();

        assertThat(newEffects()).containsExactly("billing 1");
        assertThat(find(EventState.PUBLISHED, BILLING)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry", "park"})
    void anAggregatesRequestsRunInTheOrderInWhichTheyWereMade(String onFailure) throws SQLException {
        deploy(Source.LOCAL, onFailure);
        List<Integer> order = List.of(7, 8, 9, 10, 11, 12, 6, 5, 4, 3, 2, 1);
        List<UUID> ids =
                fire(order.stream().sorted().map(ReprocessContract::placed).toArray());
        newEffects();
        stopNodes();
        List<Integer> calls = new CopyOnWriteArrayList<>();
        Shop.billing = event -> calls.add(event.quantity());

        order.forEach(quantity -> reprocess(ids.get(quantity - 1), "billing"));
        startNode();
        startNode();

        assertThat(newEffects()).hasSize(12);
        assertThat(calls).isEqualTo(order);
    }

    @Test
    void aRequestThatFailsLetsTheLaterOnesPass() throws SQLException {
        deploy(Source.LOCAL, "retry");
        List<UUID> ids = fire(placed(1), placed(2), placed(3));
        newEffects();
        stopNodes();
        rejectQuantity(1);

        ids.forEach(id -> reprocess(id, "billing"));
        startNode();

        assertThat(newEffects()).containsExactlyInAnyOrder("billing 2", "billing 3");
        assertThat(find(EventState.QUARANTINED, BILLING)).hasSize(1);
    }

    @Test
    void ofOperatorsWhoAskAtOnceOneSucceeds() throws SQLException {
        deploy(Source.LOCAL, "retry");
        UUID id = fire(placed(1)).get(0);
        newEffects();
        stopNodes();

        List<Outcome> outcomes = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> operations.reprocess(id, "billing", WHY), task -> new Thread(task).start()))
                .limit(4)
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
        startNode();
        startNode();

        assertThat(outcomes)
                .filteredOn(outcome -> !outcome.done())
                .hasSize(3)
                .allMatch(outcome -> outcome.explanation().contains("The earlier request"));
        assertThat(newEffects()).containsExactly("billing 1");
    }

    @Test
    void theAggregatesNextEventWaitsForARequestThatIsRunning() throws Exception {
        deploy(Source.LOCAL, "retry");
        startNode();
        UUID id = fire(placed(1)).get(0);
        CountDownLatch running = new CountDownLatch(1);
        CompletableFuture<Void> released = new CompletableFuture<>();
        Shop.billing = event -> {
            running.countDown();
            released.join();
        };

        reprocess(id, "billing");
        try {
            assertThat(running.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(database.strings("SELECT consumer FROM outbox_inbox_sequence WHERE aggregateid = '42'"
                            + " FOR UPDATE SKIP LOCKED"))
                    .containsExactly("shipping");
        } finally {
            released.complete(null);
        }
    }

    @Test
    void aRequestLeavesNoGapWhereTheAggregatesSequenceHasExpired() throws SQLException {
        deploy(Source.LOOPBACK, "retry");
        UUID first = fire(placed(1), placed(2)).get(0);
        database.execute("DELETE FROM outbox_inbox_sequence WHERE aggregateid = '42'");
        newEffects();

        Shop.billing = event -> {
            Shop.billing = next -> {};
            throw new IllegalStateException("once");
        };
        reprocess(first, "billing");
        assertThat(newEffects()).containsExactly("billing 1");

        fire(placed(3));
        assertThat(newEffects()).contains("billing 3");
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, retry", "LOOPBACK, park"})
    void anEncryptedEventIsReprocessedAsItsTenantAndErasedWithIt(Source source, String onFailure) throws SQLException {
        deploy(source, onFailure, Shop.ShopTenants.class);
        List<UUID> ids = new ArrayList<>();
        new Shop.ShopTenants().runAs("acme", () -> ids.addAll(fire(new Paid("42", "visa"))));
        new Shop.ShopTenants().runAs("globex", () -> fire(new Paid("42", "amex")));
        newEffects();

        reprocess(ids.get(0), "billing");

        assertThat(newEffects()).containsExactly("billing visa of acme");
        UUID request = find(EventState.PUBLISHED, BILLING).get(0).id();
        assertThat(operations.show(request).orElseThrow().event().tenant()).contains("acme");
        assertThat(new String(
                        operations.content(request).orElseThrow().payload().orElseThrow(), UTF_8))
                .doesNotContain("visa");
        assertThat(eraser().eraseTenant("acme", WHY).done()).isTrue();
        assertThat(database.strings("SELECT aggregateid FROM outbox_published")).containsExactly("globex/42");
        assertRefused(ids.get(0), "billing", "not in the history", "erased");
    }

    private OutboxOperations eraser() {
        return new OperationsDatabase(database.eraser, database.schema).as("erin");
    }

    @Test
    void anErasureCoversARequest() throws SQLException {
        deploy(Source.LOCAL, "retry");
        List<UUID> ids = fire(placed(1), placed(2));
        reprocess(ids.get(0), "billing");
        newEffects();
        stopNodes();
        reprocess(ids.get(1), "billing");

        assertThat(eraser().erase(ids.get(0), WHY).rows()).containsEntry("outbox_published", 2L);
        assertRefused(ids.get(0), "billing", "not in the history");
        assertThat(eraser().erase(ids.get(1), WHY).done()).isFalse();
        assertThat(eraser().erase(new AggregateKey("orders", "order", "42"), true, WHY)
                        .done())
                .isTrue();
        startNode();

        assertThat(newEffects()).isEmpty();
        assertThat(database.strings("SELECT channel FROM outbox_published")).isEmpty();
        assertThat(database.strings("SELECT DISTINCT aggregateid FROM outbox_audit WHERE aggregateid IS NOT NULL"))
                .containsExactly("[erased]");
    }

    @Test
    void aConsumerGetsTheRepairedContentThatItHasProcessed() throws SQLException {
        deploy(Source.LOCAL, "park");
        rejectQuantity(-1);
        UUID id = fire(placed(-1)).get(0);
        UUID copy = quarantined(BILLING);
        assertThat(operations.stackTrace(copy).orElseThrow())
                .contains("Shop$Billing.placed(Shop.java:", "Caused by: java.lang.ArithmeticException");
        assertRefused(id, "billing", "Event " + id + " for the consumer 'billing'", "is quarantined");
        assertRefused(copy, "billing", "is quarantined");
        new OperationsDatabase(database.operator, database.schema)
                .inspectAs("vera")
                .reveal(copy, "OPS-17");
        operations.repair(copy, Repair.payload("{\"order\":\"42\",\"quantity\":1}".getBytes(UTF_8)), WHY);
        operations.republish(copy, WHY);
        assertThat(newEffects()).containsExactlyInAnyOrder("billing 1", "shipping -1", "mailer -1");

        reprocess(id, "billing");
        reprocess(id, "shipping");

        assertThat(newEffects()).containsExactlyInAnyOrder("billing 1", "shipping -1");
        assertRefused(copy, "shipping", "is on the channel 'orders@billing'");
        assertThat(database.strings(
                        "SELECT origin_id FROM outbox_audit WHERE action IN ('reveal', 'repair', 'republish')"))
                .containsExactly(id.toString(), id.toString(), id.toString());
    }

    @Test
    void aDiscardedEventCanBeProcessedLateUnderOrderReject() throws SQLException {
        deploy(Source.LOOPBACK, "park");
        rejectQuantity(2);
        UUID second = fire(placed(1), placed(2)).get(1);
        operations.discard(quarantined(BILLING), WHY);
        fire(placed(3));
        assertThat(newEffects()).contains("billing 1", "billing 3").doesNotContain("billing 2");
        Shop.billing = event -> {};

        reprocess(second, "billing");
        assertThat(newEffects()).containsExactly("billing 2");

        replay("orders");
        assertThat(newEffects()).noneMatch(effect -> effect.startsWith("billing"));
        assertThat(find(EventState.QUARANTINED, BILLING)).isEmpty();
    }

    @Test
    void aConsumingServiceReprocessesItsCopyOfAForeignEvent() throws SQLException {
        Node node = deploy(Source.CONNECTOR, "park");
        Envelope event = new Envelope(
                EventMetadata.of(
                        Map.of("specversion", "1.0", "id", "e-1", "source", "/other", "type", "order.placed"),
                        // A producer cannot ask for it.
                        Map.of("outbox.reprocess", UUID.randomUUID().toString())),
                "{\"order\":\"42\",\"quantity\":1}".getBytes(UTF_8));
        Shop.billing = first -> {
            Shop.billing = next -> {};
            throw new IllegalStateException("once");
        };
        node.receive(event).join();
        assertThat(newEffects()).containsExactlyInAnyOrder("billing 1", "shipping 1", "mailer 1");
        UUID copy = find(EventState.PUBLISHED, BILLING).get(0).id();

        reprocess(copy, "billing");
        assertThat(newEffects()).containsExactly("billing 1");

        node.receive(event).join();
        replay(BILLING);
        assertThat(newEffects()).containsExactly("mailer 1");
    }

    @Test
    void aRequestThatFailsIsQuarantinedAndHoldsNothingUp() throws SQLException {
        deploy(Source.LOCAL, "retry");
        UUID id = fire(placed(1)).get(0);
        newEffects();
        rejectQuantity(1);

        reprocess(id, "billing");
        fire(placed(2));
        assertThat(newEffects()).containsExactlyInAnyOrder("billing 2", "shipping 2", "mailer 2");
        UUID request = quarantined(BILLING);
        assertThat(operations.stackTrace(request).orElseThrow())
                .contains("no such quantity", "Shop$Billing.placed(Shop.java:", "ArithmeticException: of order 7");
        assertRefused(id, "billing", "The earlier request to reprocess event " + id, "is quarantined");

        Shop.billing = event -> {};
        operations.republish(request, WHY);
        assertThat(newEffects()).containsExactly("billing 1");
    }

    @ParameterizedTest
    @CsvSource({"retry, orders", "park, " + BILLING})
    void theTraceOfAnEncryptedEventHasNoMessages(String onFailure, String channel) {
        deploy(Source.LOCAL, onFailure);

        fire(new Paid("42", "stolen"));

        assertThat(operations.stackTrace(quarantined(channel)).orElseThrow())
                .contains("java.lang.IllegalArgumentException (message withheld", "Shop$Billing.paid(Shop.java:")
                .doesNotContain("stolen", "refused");
    }

    @Test
    void aConsumerWithoutTheInboxIsCalledWithAWarning() throws SQLException {
        deploy(Source.LOCAL, "retry");
        List<UUID> ids = fire(placed(1), new Paid("42", "visa"));
        newEffects();
        String mailer = database.strings("SELECT consumer FROM outbox_consumer WHERE NOT idempotent")
                .get(0);

        assertThat(operations.reprocess(ids.get(0), mailer, WHY).explanation()).contains("a crash can repeat the call");
        assertThat(newEffects()).containsExactly("mailer 1");

        operations.reprocess(ids.get(1), mailer, WHY);
        eventually(
                () -> database.strings("SELECT error_kind FROM outbox_waiting").contains("unknown-type"));
    }

    @Test
    void whatCannotWorkIsRefusedAndAudited() throws SQLException {
        deploy(Source.LOCAL, "retry");
        List<UUID> ids = fire(placed(1), new Paid("42", "visa"));
        newEffects();
        rejectQuantity(3);
        fire(placed(3));
        newEffects();
        stopNodes();

        assertRefused(ids.get(0), "biling", "No relay has offered the consumer 'biling'", "billing, shipping");
        assertRefused(UUID.randomUUID(), "billing", "not in the history", "expired");
        assertRefused(ids.get(1), "shipping", "no key", "order.paid");
        assertRefused(quarantined("orders"), "shipping", "is quarantined");
        database.execute("UPDATE outbox_consumer SET seen_at = '2020-01-01 00:00:00'");
        assertRefused(ids.get(0), "billing", "in the last 30 minutes");
        assertThatThrownBy(() -> operations.reprocess(ids.get(0), "\0", WHY))
                .isInstanceOf(OutboxOperationException.class);

        assertThat(database.strings("SELECT detail FROM outbox_audit WHERE action = 'reprocess'"))
                .hasSize(5)
                .allMatch(detail -> detail.startsWith("Nothing was done. "));
        assertThat(database.strings("SELECT channel FROM outbox_channel")).containsExactly("orders");
        try (Connection connection = database.operator.getConnection()) {
            assertThatThrownBy(() -> Sql.verbatim(connection).update("DELETE FROM outbox_inbox"))
                    .hasMessageContaining("denied");
        }
    }
}
