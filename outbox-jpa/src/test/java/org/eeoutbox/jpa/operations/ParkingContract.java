package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.EventOrder;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.capture.JdbcParking;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.ParkedEvent;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parking with the relay's role, and the operations on parked events, on every database. */
abstract class ParkingContract extends ReservationContract {

    static final String BILLING = "orders@billing";
    private static final String MAILER = "orders@Mailer";
    static final String ID = "ann@example.org";
    static final AggregateKey HELD = new AggregateKey(BILLING, "order", ID);

    Parking parking;
    OutboxOperations eraser;

    /** Connects with the roles outbox_operator and outbox_eraser. */
    abstract DataSource asEraser();

    @BeforeEach
    void openChannels() throws SQLException {
        tables.execute("DELETE FROM outbox_aggregate");
        tables.execute("DELETE FROM outbox_inbox_sequence");
        relay().open(Set.of(BILLING, MAILER));
        parking = new JdbcParking(ofRelay, schema, 8);
        eraser = new OperationsDatabase(asEraser(), schema).as("alice");
    }

    @Test
    void aRunningRequestHoldsBackOnlyTheLaterRequestsOfItsAggregate() throws SQLException {
        ShardId shard = new ShardId(BILLING, OutboxTables.SHARD);
        List<UUID> requests = new ArrayList<>(List.of(request("a", 1), request("a", 2)));
        Claim claim = relay().claim(shard, LIMITS).orElseThrow();
        Claimed call = claim.events().get(0);
        claim.settle(new Outcome(List.of(), List.of(running(call, Duration.ofHours(1)))));
        requests.add(request("a", 3));
        UUID other = request("b", 1);

        assertThat(dueIn(shard)).containsExactly(other);

        // Its node has died.
        tables.execute("UPDATE outbox_waiting SET available_at = CURRENT_TIMESTAMP WHERE error_kind = 'running'");
        assertThat(dueIn(shard)).containsExactly(other, requests.get(0));

        relay().settle(shard, Outcome.published(List.of(call)));
        assertThat(dueIn(shard)).containsExactly(requests.get(1), requests.get(2), other);
    }

    private UUID request(String aggregateId, long sequence) throws SQLException {
        UUID event = tables.published(Event.of(aggregateId, sequence), "2020-01-01T00:00:00Z")
                .id();
        tables.execute("INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at)"
                + " VALUES ('orders', 'billing', FALSE, CURRENT_TIMESTAMP)");
        String explanation = operations.reprocess(event, "billing", WHY).explanation();
        tables.execute("DELETE FROM outbox_consumer");
        assertThat(explanation).contains("The request is event ");
        return UUID.fromString(explanation.replaceAll(".*The request is event (\\S+) .*", "$1"));
    }

    private List<UUID> dueIn(ShardId shard) {
        try (Claim claim = relay().claim(shard, LIMITS).orElseThrow()) {
            return claim.events().stream().map(each -> each.event().id()).toList();
        }
    }

    @Test
    @Tag("guard")
    void anAggregateIsHeldUntilItsParkedEventsAreDeliveredInOrder() {
        assertThat(holds(HELD)).isFalse();
        UUID first = park(BILLING, ID, "1");
        assertThat(holds(HELD)).isTrue();
        assertThat(holds(new AggregateKey(MAILER, "order", ID))).isFalse();
        assertThat(holds(new AggregateKey(BILLING, "order", "Ann@example.org"))).isFalse();

        fail(BILLING, Optional.of(Duration.ofHours(1)));
        assertThat(holds(HELD)).isTrue();
        operations.release(HELD, WHY);
        fail(BILLING, Optional.empty());
        assertThat(holds(HELD)).isTrue();
        UUID second = park(BILLING, ID, "2");
        UUID third = park(BILLING, ID, "3");
        assertThat(deliver(BILLING)).isEmpty();

        operations.republish(first, WHY);
        assertThat(deliver(BILLING)).map(OutboxEvent::id).containsExactly(first);
        assertThat(holds(HELD)).isTrue();
        assertThat(deliver(BILLING))
                .map(OutboxEvent::id, event -> event.sequence().orElseThrow())
                .containsExactly(tuple(second, 2L), tuple(third, 3L));
        assertThat(holds(HELD)).isFalse();
    }

    @Test
    void theFirstHeadersAreFoundInEveryState() {
        assertThat(firstHeaders()).isEmpty();
        park(BILLING, ID, "1");
        park(BILLING, ID, "2");
        assertThat(firstHeaders()).containsEntry("ce.id", "1");
        fail(BILLING, Optional.of(Duration.ofHours(1)));
        assertThat(firstHeaders()).containsEntry("ce.id", "1");
        operations.release(HELD, WHY);
        fail(BILLING, Optional.empty());
        park(BILLING, ID, "3");
        assertThat(firstHeaders()).containsEntry("ce.id", "1");
    }

    @Test
    void skippedDiscardedAndUnorderedEventsHoldNothing() {
        UUID skipped = park(BILLING, ID, "1");
        fail(BILLING, Optional.empty());
        assertThat(operations.skip(HELD, skipped, WHY).done()).isTrue();
        assertThat(holds(HELD)).isFalse();

        assertThat(operations.discard(park(BILLING, ID, "2"), WHY).done()).isTrue();
        park(UUID.randomUUID(), message(BILLING, ID, "3").unordered().build());
        assertThat(holds(HELD)).isFalse();
    }

    @Test
    @Tag("guard")
    void aRedeliveredEventIsParkedOnceInEveryState() throws SQLException {
        UUID id = park(BILLING, ID, "1");
        OutboxMessage again = message(BILLING, ID, "1").build();
        park(id, again);
        fail(BILLING, Optional.of(Duration.ofHours(1)));
        park(id, again);
        operations.release(HELD, WHY);
        fail(BILLING, Optional.empty());
        park(id, again);

        assertThat(tables.rows("SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_waiting"))
                .isEmpty();
        assertThat(tables.rows("SELECT sequence FROM outbox_quarantine")).containsExactly("1");
        assertThat(tables.rows("SELECT last_sequence FROM outbox_aggregate")).containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("guard")
    void twoNodesParkTheSameEventsOnceAndInOrder(boolean ordered) throws Exception {
        List<UUID> ids = Stream.generate(UUID::randomUUID).limit(8).toList();
        OutboxMessage.Builder builder = message(BILLING, ID, "any");
        OutboxMessage message = (ordered ? builder : builder.unordered()).build();
        ExecutorService nodes = Executors.newFixedThreadPool(2);
        try {
            CyclicBarrier together = new CyclicBarrier(2);
            for (UUID id : ids) {
                Callable<Boolean> node = () -> {
                    together.await();
                    new JdbcParking(ofRelay, schema, 8).park(id, message, false, null);
                    return true;
                };
                for (Future<Boolean> parked : nodes.invokeAll(List.of(node, node))) {
                    parked.get();
                }
            }
        } finally {
            nodes.shutdownNow();
        }
        assertThat(deliver(BILLING)).map(OutboxEvent::id).isEqualTo(ids);
    }

    @Test
    void theOriginalsIdFindsEachConsumersCopy() {
        String original = UUID.randomUUID().toString();
        UUID billing = park(BILLING, ID, original);
        fail(BILLING, Optional.empty());
        UUID mailer = park(MAILER, ID, original);
        UUID foreign = park(MAILER, "other", "a\"\\_%!é");
        park(MAILER, "other", "a\"\\xy!é");

        assertThat(operations.parked(original))
                .map(copy -> copy.event().id(), ParkedEvent::channel, ParkedEvent::consumer)
                .containsExactly(tuple(mailer, "orders", "Mailer"), tuple(billing, "orders", "billing"));
        assertThat(operations.parked(billing.toString()))
                .map(ParkedEvent::originalId)
                .containsExactly(Optional.of(original));
        assertThat(operations.republish(UUID.fromString(original), WHY).explanation())
                .contains("name the consumer: 'Mailer' or 'billing'");

        deliver(MAILER);
        assertThat(operations.parked("a\"\\_%!é"))
                .map(copy -> copy.event().id(), copy -> copy.event().state())
                .containsExactly(tuple(foreign, EventState.PUBLISHED));
        assertThat(operations.parked("a")).isEmpty();
    }

    @Test
    void aRepairOfHeadersKeepsTheAttributes() {
        UUID id = park(BILLING, ID, "1");
        operations.repair(id, Repair.headers(Map.of("ce.type", "paid", "ce.subject", "", "region", "eu")), WHY);

        assertThat(deliver(BILLING).get(0).message().headers())
                .isEqualTo(Map.of("ce.id", "1", "ce.type", "paid", "region", "eu"));
    }

    @Test
    void aReplayTakesParkedEventsOnlyIfItNamesTheirChannel() throws SQLException {
        tables.published(Event.of(ID, 1), "2020-01-01T00:00:00Z");
        park(BILLING, ID, "1");
        deliver(BILLING);
        EventCriteria always = EventCriteria.in(EventState.PUBLISHED).between(Instant.EPOCH, Instant.MAX);

        assertThat(operations.replay(always, WHY, step -> {}).matched()).isEqualTo(1);
        assertThat(tables.rows("SELECT channel FROM outbox_waiting")).containsExactly("orders");

        operations.replay(always.channel(BILLING), WHY, step -> {});
        assertThat(holds(HELD)).isFalse();
        assertThat(tables.rows("SELECT channel FROM outbox_waiting")).containsExactlyInAnyOrder("orders", BILLING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void erasingAnAggregateErasesItsParkedCopies(boolean local) throws SQLException {
        if (local) {
            tables.published(Event.of(ID, 1), "2020-01-01T00:00:00Z");
        } else {
            tables.execute("DELETE FROM outbox_shard WHERE channel = 'orders'");
            tables.execute("DELETE FROM outbox_channel WHERE channel = 'orders'");
        }
        park(MAILER, ID, "1");
        deliver(MAILER);
        operations.release(HELD, WHY);
        UUID poison = park(BILLING, ID, "1");
        fail(BILLING, Optional.empty());
        operations.repair(poison, Repair.tombstone(), WHY);
        park(BILLING, ID, "2");
        deliver(BILLING);
        park("orders@unregistered", ID, "3");
        UUID other = park(BILLING, "other", "4");
        AggregateKey person = new AggregateKey("orders", "order", ID);

        assertThat(eraser.erase(person, false, WHY).explanation()).contains("unpublished events");
        Erasure preview = eraser.erase(person, true, WHY.asDryRun());
        Erasure erasure = eraser.erase(person, true, WHY);

        assertThat(erasure.done()).isTrue();
        assertThat(erasure).isEqualTo(preview);
        assertThat(tables.everything()).noneMatch(row -> row.contains(ID));
        assertThat(tables.rows("SELECT aggregateid FROM outbox_aggregate")).containsExactly("other");
        assertThat(holds(HELD)).isFalse();
        assertThat(deliver(BILLING)).map(OutboxEvent::id).containsExactly(other);
    }

    @Test
    void erasureReportsOtherChannelsAndHandlesShortenedNames() throws SQLException {
        String longName = "o".repeat(95);
        park(Parking.channel(longName, "billing"), ID, "1");
        park("orders-in@billing", ID, "1");

        Erasure erasure = eraser.erase(new AggregateKey(longName, "order", ID), true, WHY);

        assertThat(erasure.explanation()).contains("is erased", "also parked on orders-in@billing.");
        assertThat(tables.rows("SELECT channel FROM outbox_event")).containsExactly("orders-in@billing");
    }

    @Test
    @Tag("guard")
    void erasingAnEventErasesItsParkedCopies() throws SQLException {
        UUID original =
                tables.published(Event.of(ID, 1), "2020-01-01T00:00:00Z").id();
        park(BILLING, ID, original.toString());
        assertThat(eraser.erase(original, WHY).explanation())
                .contains(original + " for the consumer 'billing'", "nothing was erased");

        UUID other = park(BILLING, ID, "2");
        deliver(BILLING);
        assertThat(eraser.erase(original, WHY).done()).isTrue();
        assertThat(tables.rows("SELECT id FROM outbox_published")).containsExactly(other.toString());
    }

    static OutboxMessage.Builder message(String channel, String aggregate, String originalId) {
        return OutboxMessage.about("order", aggregate)
                .channel(channel)
                .type("placed")
                .header("ce.id", originalId)
                .header("ce.subject", aggregate)
                .header("tenant", "7")
                .json("{}");
    }

    private boolean holds(AggregateKey key) {
        boolean holds = parking.state(key) != Parking.State.EMPTY;
        AggregateKey other = new AggregateKey(key.channel(), key.type(), "never parked");
        assertThat(parking.withoutQueue(Set.of(key, other))).isEqualTo(holds ? Set.of(other) : Set.of(key, other));
        return holds;
    }

    private Map<String, String> firstHeaders() {
        return parking.first(HELD, 1).stream()
                .map(EventOrder::headers)
                .findFirst()
                .orElse(Map.of());
    }

    private void park(UUID id, OutboxMessage copy) {
        assertThat(parking.park(id, copy, false, null)).isPresent();
    }

    private UUID park(String channel, String aggregate, String originalId) {
        UUID id = UUID.randomUUID();
        park(id, message(channel, aggregate, originalId).build());
        return id;
    }

    void fail(String channel, Optional<Duration> retryAfter) {
        settle(
                channel,
                events -> new Outcome(
                        List.of(), List.of(new Failed(events.get(0), true, "kind", "error", retryAfter, true))));
    }

    List<OutboxEvent> deliver(String channel) {
        return settle(channel, Outcome::published);
    }

    /** Claims each shard with work once, and returns the claimed events. */
    List<OutboxEvent> settle(String channel, Function<List<Claimed>, Outcome> outcome) {
        List<OutboxEvent> events = new ArrayList<>();
        for (ShardId shard : relay().pending(Set.of(channel))) {
            Claim claim = relay().claim(shard, LIMITS).orElseThrow();
            claim.events().forEach(each -> events.add(each.event()));
            claim.settle(claim.events().isEmpty() ? Outcome.NONE : outcome.apply(claim.events()));
        }
        return events;
    }
}
