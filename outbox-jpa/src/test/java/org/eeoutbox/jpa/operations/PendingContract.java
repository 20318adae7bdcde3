package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What operators can do with events that the relay still tries, perhaps for ever, whatever the database. */
abstract class PendingContract extends OperationsContract {

    private static final ShardId SHARD = new ShardId("orders", OutboxTables.SHARD);
    private static final Limits LIMITS = new Limits(100, 1_000_000, Duration.ofSeconds(20));

    private OutboxStore relay;

    @BeforeEach
    void startRelay() {
        Schema schema = new Schema(dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        relay = new JdbcOutboxStore(dataSource(), schema, 8, true);
    }

    @Test
    void successorsOfADiscardedPendingEventLeaveAndAnnounceNoGap() throws SQLException {
        Event first = tables.pending(Event.of("a", 1));
        Event second = tables.pending(Event.of("a", 2));
        tables.pending(Event.of("a", 3));
        assertThat(operations.discard(first.id(), WHY).explanation())
                .endsWith("will not be sent. It is deleted for all consumers of the channel, which are unknown.");
        assertThat(operations.discard(second.id(), WHY).done()).isTrue();

        assertThat(tables.rows("SELECT COUNT(*) FROM outbox_quarantine")).containsExactly("0");
        assertThat(tables.rows("SELECT event_id FROM outbox_audit WHERE action = 'discard' ORDER BY id"))
                .containsExactly(first.id().toString(), second.id().toString());
        Claim claim = relay.claim(SHARD, LIMITS).orElseThrow();
        OutboxEvent next = claim.events().get(0).event();
        assertThat(next.sequence()).hasValue(3);
        assertThat(next.previousSequence()).hasValue(0);
        assertThat(claim.settle(OutboxStore.Outcome.published(claim.events()))).isEqualTo(1);
        assertThat(leftOut()).isEmpty();
    }

    @Test
    void aRepairedPendingEventLeavesBeforeItsSuccessors() throws SQLException {
        Event first = tables.pending(Event.of("a", 1));
        tables.pending(Event.of("a", 2));
        Event unordered = tables.pending(Event.unordered("a"));
        Repair repair = Repair.payload("mended".getBytes(StandardCharsets.UTF_8));
        assertThat(operations.repair(first.id(), repair, WHY).done()).isTrue();
        assertThat(operations.repair(unordered.id(), repair, WHY).done()).isTrue();

        assertThat(publish()).containsExactlyInAnyOrder("mended", "mended");
        assertThat(publish()).containsExactly("a 2");
        assertThat(tables.rows("SELECT COUNT(*) FROM outbox_blocked")).containsExactly("0");
    }

    @Test
    void onAPausedChannelSuccessorsAreRepairedInPlace() throws SQLException {
        tables.block(tables.retry(Event.of("a", 1), LATER, 1), 0, true);
        tables.execute("UPDATE outbox_shard SET blocked = 1");
        Event parked = tables.pending(Event.of("a", 2));
        assertThat(publish()).isEmpty();
        tables.pending(Event.of("b", 1));
        Event pending = tables.pending(Event.of("b", 2));
        tables.pending(Event.of("b", 3));
        byte[] mended = "mended".getBytes(StandardCharsets.UTF_8);

        operations.pause(SHARD.channel(), WHY);
        assertThat(operations.repair(parked.id(), Repair.payload(mended), WHY).done())
                .isTrue();
        assertThat(operations.repair(pending.id(), Repair.payload(mended), WHY).done())
                .isTrue();
        operations.resume(SHARD.channel(), WHY);

        assertThat(publish()).containsExactly("b 1", "mended", "b 3");
        assertThat(waiting()).hasSize(2);
        assertThat(operations.content(parked.id()).orElseThrow().payload().orElseThrow())
                .isEqualTo(mended);
    }

    private List<String> publish() {
        Claim claim = relay.claim(SHARD, LIMITS).orElseThrow();
        List<String> payloads = claim.events().stream()
                .map(each -> each.event().message().payload().orElseThrow())
                .map(payload -> new String(payload, StandardCharsets.UTF_8))
                .toList();
        claim.settle(OutboxStore.Outcome.published(claim.events()));
        return payloads;
    }

    @Test
    void aPendingEventBehindAnotherIsLeftWhereItIs() throws SQLException {
        tables.pending(Event.of("a", 1));
        Event second = tables.pending(Event.of("a", 2));
        tables.block(tables.retry(Event.of("b", 1), LATER, 1), 0, true);
        Event held = tables.pending(Event.of("b", 2));
        for (Event event : List.of(second, held)) {
            Outcome discard = operations.discard(event.id(), WHY);
            Outcome repair = operations.repair(event.id(), Repair.tombstone(), WHY);
            Outcome retry = operations.republish(event.id(), WHY);

            assertThat(List.of(discard, repair, retry)).noneMatch(Outcome::done);
            assertThat(retry.explanation()).contains("is pending").endsWith("repair or discard it.");
            assertThat(repair.explanation())
                    .isEqualTo(retry.explanation() + " To repair this event, pause its channel first.");
            assertThat(discard.explanation())
                    .startsWith(retry.explanation())
                    .contains("--include-unpublished")
                    .doesNotContain("pause");
        }
        assertThat(tables.rows("SELECT COUNT(*) FROM outbox_event")).containsExactly("3");
    }

    @Test
    void whatWaitsAndNoAggregateStandsAtIsDiscarded() throws SQLException {
        Event unordered = tables.retry(Event.unordered("a"), LATER, 3);
        Event late = tables.quarantined(Event.of("a", 1), "x", "x");
        operations.republish(late.id(), WHY);
        assertThat(operations.discard(unordered.id(), WHY).done()).isTrue();
        assertThat(operations.discard(late.id(), WHY).done()).isTrue();
        assertThat(waiting()).isEmpty();
    }

    /** An external reader may have published it long ago, and reads no other table. */
    @Test
    void aPendingEventOfAnExternalReaderIsLeftWhereItIs() throws SQLException {
        Event event = tables.pending(Event.of("a", 1));
        tables.execute("UPDATE outbox_channel SET shards = -shards");
        assertThat(operations.discard(event.id(), WHY).done()).isFalse();
        assertThat(operations.repair(event.id(), Repair.tombstone(), WHY).done())
                .isFalse();
        assertThat(tables.rows("SELECT COUNT(*) FROM outbox_event")).containsExactly("1");
    }

    @Test
    void aPendingEventIsDiscardedWhenTheRelayLetsGoOfItAndLateAnswersChangeNothing() throws Exception {
        Event event = tables.pending(Event.of("a", 1));
        Claim claim = relay.claim(SHARD, LIMITS).orElseThrow();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            Future<Outcome> discarded = thread.submit(() -> operations.discard(event.id(), WHY));
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> !tables.rows(waitingSessions()).equals(List.of("0")));
            claim.close();
            assertThat(discarded.get().done()).isTrue();
        } finally {
            thread.shutdownNow();
        }
        Claimed late = claim.events().get(0);
        assertThat(relay.settle(SHARD, OutboxStore.Outcome.published(List.of(late))))
                .isZero();
        Failed failed = new Failed(late, true, "kind", "late", Optional.of(Duration.ZERO), true);
        relay.settle(SHARD, new OutboxStore.Outcome(List.of(), List.of(failed)));
        assertThat(waiting()).isEmpty();
        assertThat(leftOut()).containsExactly(event.id() + " 1 0");
    }
}
