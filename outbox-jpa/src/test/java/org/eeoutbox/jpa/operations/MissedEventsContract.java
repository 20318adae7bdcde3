package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.CatchUpReport;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.OutboxStore.ServedConsumer;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The statements of a catch-up, on every database. It runs as the owner, since other tests drop tables with their grants. */
@NullMarked
abstract class MissedEventsContract extends StackTraceContract {

    private static final ShardId REQUESTS = new ShardId("orders@ledger", OutboxTables.SHARD);
    private static final Limits TEN_ROWS = new Limits(10, 1_000_000, Duration.ofMinutes(1));

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // Each call delivers further events.
    void missedEventsWaitForAQuarantinedOne() throws SQLException {
        OutboxStore store = missThreeEvents();
        catchUp(WHY);
        Claimed first;
        try (Claim claim = store.claim(REQUESTS, TEN_ROWS).orElseThrow()) {
            first = claim.events().get(0);
            claim.settle(
                    new Outcome(List.of(), List.of(new Failed(first, true, "kind", "error", Optional.empty(), true))));
        }
        assertThat(deliver(store)).isEmpty();

        operations(owner()).republish(first.event().id(), WHY);

        assertThat(Stream.concat(deliver(store).stream(), deliver(store).stream()))
                .containsExactly("1", "2", "3");
    }

    @Test
    void aMissedEventWhoseNodeHasDiedDoesNotWaitForALaterCatchUp() throws SQLException {
        OutboxStore store = missThreeEvents();
        catchUp(WHY);
        try (Claim claim = store.claim(REQUESTS, TEN_ROWS).orElseThrow()) {
            Failed expired = new Failed(
                    claim.events().get(2), false, Failed.RUNNING, "running", Optional.of(Duration.ZERO), true);
            claim.settle(new Outcome(List.of(), List.of(expired)));
        }

        assertThat(deliver(store)).containsExactly("3");
        assertThat(deliver(store)).containsExactly("1", "2");
    }

    @Test
    void aDryRunCountsTheMissedEventsBeforeTheLastProcessedOne() throws SQLException {
        missThreeEvents();
        UUID processed =
                tables.published(Event.of("a", 4), "2020-01-01T00:00:04Z").id();
        tables.published(Event.of("a", 5), "2020-01-01T00:00:05Z");
        tables.execute("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('ledger', '" + processed + "')");

        CatchUpReport preview = catchUp(WHY.asDryRun());

        assertThat(preview.outcome().done()).isEqualTo(4);
        assertThat(preview.overtaken()).hasValue(3);
    }

    @Test
    void aCatchUpStoresManyRequestsWithEachStatementAndDoesNotReadThemAgain() throws SQLException {
        missThreeEvents();
        tables.blocked("b", 1_001);
        tables.execute("INSERT INTO outbox_published (channel, shard, position, id, aggregatetype, aggregateid, type,"
                + " schema_version, sequence, content_type, occurred_at, published_at) SELECT channel, shard, position,"
                + " id, aggregatetype, aggregateid, type, 1, sequence, content_type, occurred_at, "
                + tables.time("2020-01-02T00:00:00Z") + " FROM outbox_waiting");
        tables.execute("DELETE FROM outbox_waiting");
        tables.execute("UPDATE outbox_published SET headers = 'damaged' WHERE sequence = 500");
        AtomicInteger statements = new AtomicInteger();
        AtomicInteger rows = new AtomicInteger();
        DataSource counted = BeforeStatement.countingRows(
                BeforeStatement.watching(owner(), "", statement -> statements.incrementAndGet()), rows);

        BulkOutcome outcome = catchUp(counted, WHY).outcome();

        assertThat(outcome.done()).isEqualTo(1_002);
        assertThat(outcome.passedOver().values()).containsExactly(1L);
        assertThat(statements).hasValueLessThan(500);
        // Each event is read for its page, and for its request.
        assertThat(rows).hasValueLessThan(2_500);
        assertThat(tables.rows("SELECT position, aggregateid FROM outbox_waiting ORDER BY position"))
                .isEqualTo(tables.rows(
                        "SELECT position, aggregateid FROM outbox_published WHERE sequence <> 500 ORDER BY position"));
        assertThat(catchUp(WHY).outcome().done()).isZero();
    }

    private OutboxStore missThreeEvents() throws SQLException {
        for (int sequence = 1; sequence <= 3; sequence++) {
            tables.published(Event.of("a", sequence), "2020-01-01T00:00:0" + sequence + "Z");
        }
        OutboxStore store = new JdbcOutboxStore(owner(), schema, 8, true);
        store.offer(List.of(new ServedConsumer("orders", "ledger", true)));
        store.pending(Set.of("orders"));
        return store;
    }

    private CatchUpReport catchUp(Intent intent) {
        return catchUp(owner(), intent);
    }

    private CatchUpReport catchUp(DataSource source, Intent intent) {
        EventCriteria events =
                EventCriteria.in(EventState.PUBLISHED).channel("orders").between(Instant.MIN, Instant.MAX);
        return operations(source).catchUp(events, Set.of(), "ledger", intent, progress -> {});
    }

    /** Acks one claim, and returns the sequences of its events. */
    private List<String> deliver(OutboxStore store) {
        try (Claim claim = store.claim(REQUESTS, TEN_ROWS).orElseThrow()) {
            ackAll(claim);
            return claim.events().stream()
                    .map(each -> ReprocessRequest.sequence(
                                    each.event().message().headers())
                            .orElseThrow())
                    .toList();
        }
    }
}
