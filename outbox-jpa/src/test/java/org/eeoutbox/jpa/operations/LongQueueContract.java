package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Unblocking more events than one transaction may move. Each step runs on a new store, as after a crash. */
abstract class LongQueueContract {

    static final ShardId SHARD = new ShardId("orders", OutboxTables.SHARD);
    static final AggregateKey A = new AggregateKey("orders", "order", "a");
    static final Intent WHY = Intent.because("ticket 7");

    final List<OutboxEvent> published = new ArrayList<>();
    OutboxTables tables;
    OutboxOperations operations;
    private DataSource ofRelay;
    Schema schema;

    abstract DataSource owner();

    /** Connects with one role of roles.sql. */
    abstract DataSource as(String role);

    @BeforeEach
    void emptyTables() throws SQLException {
        tables = new OutboxTables(owner());
        schema = new Schema(owner(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        ofRelay = as("outbox_relay");
        operations = operations(as("outbox_operator"));
    }

    @Test
    void aLongQueueIsPublishedInStepsBeforeNewEventsAndBesideUnrelatedOnes() throws SQLException {
        operations.republish(queue("a", 1_030).id(), WHY);
        step(20);
        assertThat(count("outbox_event")).isZero();

        tables.pending(Event.of("a", 1_031));
        tables.pending(Event.of("b", 1));
        try (Claim rolledBack = claim(20)) {
            assertThat(rolledBack.more()).isTrue();
        }
        step(20);
        assertPublished("a", 11);
        assertPublished("b", 1);

        tables.pending(Event.of("a", 1_032));
        step(60);
        assertThat(count("outbox_waiting")).isZero();
        drain();
        assertPublished("a", 1_032);
        assertThat(count("outbox_published")).isEqualTo(1_033);
    }

    @Test
    void longHeadersMakeAQueueLongAndCountTowardsItsClaims() throws SQLException {
        UUID head = queue("a", 150).id();
        tables.execute("UPDATE outbox_waiting SET headers = '{\"trace\":\"" + "h".repeat(60_000) + "\"}'");

        operations.republish(head, WHY);
        step(1_000);

        assertThat(count("outbox_event")).isZero();
        assertThat(step(1_000)).as("events in half of the claim's 4 MB").isEqualTo(34);
        drain();
        assertPublished("a", 150);
    }

    @Test
    void aFailureWithinTheQueueBlocksItAgainOrIsSkipped() throws SQLException {
        queue("a", 1_030);
        operations.release(A, WHY);
        step(20);
        failThird(Optional.of(Duration.ofHours(1)), true);
        assertThat(step(20)).isZero();
        operations.release(A, WHY);
        step(20);
        UUID seventh = failThird(Optional.empty(), true);
        assertThat(step(20)).isZero();

        assertThat(operations.skip(A, seventh, WHY.asDryRun()).explanation())
                .endsWith(
                        "unblocked: at least 1001. It is skipped for all consumers of the channel, which are unknown.");
        assertThat(step(20)).isZero();
        operations.skip(A, seventh, WHY);
        failThird(Optional.empty(), false);
        UUID eleventh = UUID.fromString(
                tables.rows("SELECT event_id FROM outbox_blocked").get(0));
        assertThat(operations.repair(eleventh, Repair.tombstone(), WHY).done()).isTrue();
        assertThat(operations.discard(eleventh, WHY).done()).isTrue();

        assertThat(count("outbox_event")).isZero();
        drain();
        assertPublished("a", 1_030, 7L, 10L, 11L);
    }

    @Test
    void acksAndNacksAfterTheClaimCountWhereverTheEventIsByThen() throws SQLException {
        operations.discard(queue("a", 1_010).id(), WHY);
        ackLate(leaveThirdInFlight());

        Claimed seventh = leaveThirdInFlight();
        Failed nack = new Failed(seventh, true, "kind", "error", Optional.of(Duration.ofHours(1)), true);
        relay().settle(SHARD, new Outcome(List.of(), List.of(nack)));
        assertThat(tables.rows("SELECT sequence, attempts FROM outbox_waiting WHERE reason = 'retry'"))
                .containsExactly("7 1");
        ackLate(seventh);

        step(2);
        Claimed returned = leaveThirdInFlight();
        assertThat(count("outbox_event")).isEqualTo(1_000);
        ackLate(returned);
        drain();
        assertPublished("a", 1_010, 1L);
    }

    @Test
    void theLimitAppliesToAllAggregatesOfATransactionTogether() throws SQLException {
        queue("a", 501);
        queue("b", 502);
        queue("c", 5);
        operations.discard(EventCriteria.in(EventState.QUARANTINED), WHY, progress -> {});
        assertThat(count("outbox_event")).isEqualTo(500);
        drain();
        assertPublished("a", 501, 1L);
        assertPublished("b", 502, 1L);
        assertPublished("c", 5, 1L);
    }

    @Test
    void largePayloadsMakeAShortQueueLong() throws SQLException {
        Event poison = queue("a", 11);
        tables.update("UPDATE outbox_waiting SET payload = ?", (Object) new byte[900_000]);
        assertThat(operations.discard(poison.id(), WHY).explanation())
                .endsWith("unblocked: 10. It is deleted for all consumers of the channel, which are unknown.");
        assertThat(count("outbox_event")).isZero();
        assertThat(step(20)).isEqualTo(3);
        drain();
        assertPublished("a", 11, 1L);
    }

    @Test
    void theFirstEventAboveASequenceFloorResumesWithoutAGap() throws SQLException {
        Event poison = queue("a", 1_002);
        tables.execute("UPDATE outbox_waiting SET sequence = sequence - 1 + 1800000000000000");
        operations.discard(poison.id(), WHY);
        step(2);
        assertThat(published.get(0).previousSequence()).hasValue(0);
    }

    /** Quarantines sequence 1 and parks its successors. */
    Event queue(String aggregate, int last) throws SQLException {
        Event poison = tables.quarantined(Event.of(aggregate, 1), "kind", "error");
        tables.block(poison, 0, true);
        tables.execute("UPDATE outbox_shard SET blocked = blocked + 1");
        tables.blocked(aggregate, last);
        return poison;
    }

    OutboxOperations operations(DataSource source) {
        return new OperationsDatabase(source, schema).as("alice");
    }

    OutboxStore relay() {
        return new JdbcOutboxStore(ofRelay, schema, 8, true);
    }

    Claim claim(int rows) {
        return claim(relay(), rows);
    }

    static Claim claim(OutboxStore relay, int rows) {
        return relay.claim(SHARD, new Limits(rows, 4_000_000, Duration.ofSeconds(60)))
                .orElseThrow();
    }

    int step(int rows) {
        return ackAll(claim(rows));
    }

    int ackAll(Claim claim) {
        return claim.settle(Outcome.published(ack(claim.events())));
    }

    List<Claimed> ack(List<Claimed> events) {
        events.forEach(event -> published.add(event.event()));
        return events;
    }

    private void ackLate(Claimed event) {
        assertThat(relay().settle(SHARD, Outcome.published(ack(List.of(event)))))
                .isEqualTo(1);
    }

    private Claimed leaveThirdInFlight() {
        Claim claim = claim(20);
        claim.settle(Outcome.published(ack(claim.events().subList(0, 2))));
        return claim.events().get(2);
    }

    private UUID failThird(Optional<Duration> retryAfter, boolean hold) {
        Claim claim = claim(20);
        Failed third = new Failed(claim.events().get(2), true, "kind", "error", retryAfter, hold);
        claim.settle(new Outcome(ack(claim.events().subList(0, 2)), List.of(third)));
        return third.claimed().event().id();
    }

    void drain() throws SQLException {
        while (count("outbox_event") + count("outbox_waiting") > 0) {
            assertThat(step(1_000)).isPositive();
        }
        assertThat(count("outbox_blocked")).isZero();
    }

    int count(String table) throws SQLException {
        return Integer.parseInt(tables.rows("SELECT COUNT(*) FROM " + table).get(0));
    }

    /** Each sequence once and in order, naming the one published before it. */
    void assertPublished(String aggregate, long last, Long... skipped) {
        List<Long> sequences = new ArrayList<>();
        long previous = 0;
        for (OutboxEvent event : published) {
            if (event.message().aggregateId().equals(aggregate)) {
                assertThat(event.previousSequence()).hasValue(previous);
                previous = event.sequence().orElseThrow();
                sequences.add(previous);
            }
        }
        assertThat(sequences)
                .isEqualTo(LongStream.rangeClosed(1, last)
                        .boxed()
                        .filter(n -> !List.of(skipped).contains(n))
                        .toList());
    }
}
