package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.RetryReport;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A retry or a discard of many events handles each transaction's events together, and still decides about each one. */
@NullMarked
abstract class BatchContract extends InspectionContract {

    private static final EventCriteria QUARANTINED = EventCriteria.in(EventState.QUARANTINED);
    private static final EventCriteria WAITING = EventCriteria.in(EventState.WAITING);

    /** Only the database knows whether it can store this reason. */
    private static final Intent NOT_ASCII = Intent.because("Störung 17");

    private static final String COPIES = "orders@billing";

    enum Action {
        RETRY_QUARANTINED,
        RETRY_WAITING,
        MAKE_DUE,
        DISCARD,
        DISCARD_UNPUBLISHED
    }

    @ParameterizedTest
    @EnumSource
    void aBulkActionAndItsPreviewTakeFewerStatementsThanEvents(Action action) throws SQLException {
        assertFewerStatementsThanEvents(action, 200, 2);
    }

    /** A page of the listing then has only a few events of each shard. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void soDoTenThousandEventsInManyShards(Action action) throws SQLException {
        assertFewerStatementsThanEvents(action, 10_000, 64);
    }

    private void assertFewerStatementsThanEvents(Action action, int events, int shards) throws SQLException {
        failCopies(action, events, shards);
        AtomicInteger statements = new AtomicInteger();
        Schema schema = new Schema(ofOperators(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        schema.dialect();
        OutboxOperations counted = new OperationsDatabase(
                        BeforeStatement.countingStatements(ofOperators(), statements), schema)
                .as("alice");

        run(counted, action, NOT_ASCII.asDryRun());
        int ofPreview = statements.getAndSet(0);
        assertThat(tables.rows("SELECT id FROM outbox_audit")).isEmpty();
        run(counted, action, NOT_ASCII);

        assertThat(List.of(ofPreview, statements.get())).allMatch(count -> count < events);
        assertThat(tables.rows("SELECT COUNT(*), COUNT(DISTINCT event_id), COUNT(DISTINCT origin_id)"
                        + " FROM outbox_audit WHERE reason = 'Störung 17'"))
                .containsExactly(events + " " + events + " " + events);
    }

    private static void run(OutboxOperations operations, Action action, Intent intent) {
        switch (action) {
            case RETRY_QUARANTINED, RETRY_WAITING -> operations.retryFailed(QUARANTINED, intent, progress -> {});
            case MAKE_DUE -> operations.retry(WAITING, intent);
            case DISCARD -> operations.discard(QUARANTINED, intent, progress -> {});
            case DISCARD_UNPUBLISHED -> operations.discardUnpublished(WAITING, intent, progress -> {});
        }
    }

    /** Stores one failed copy for each of many aggregates. None blocks its aggregate. */
    private void failCopies(Action action, int events, int shards) throws SQLException {
        boolean quarantined = action == Action.RETRY_QUARANTINED || action == Action.DISCARD;
        tables.execute("INSERT INTO outbox_channel (channel, shards) VALUES ('" + COPIES + "', " + shards + ")");
        for (int shard = 0; shard < shards; shard++) {
            tables.execute("INSERT INTO outbox_shard (channel, shard) VALUES ('" + COPIES + "', " + shard + ")");
        }
        String past = tables.time("2020-01-01T00:00:00Z");
        List<String> rows = new ArrayList<>();
        for (int i = 0; i < events; i++) {
            rows.add("('" + COPIES + "', " + i % shards + ", " + i + ", " + tables.id() + ", 'order', 'a" + i
                    + "', 'order.geändert', 1, 1, 'text/plain', '" + Headers.toColumn(Map.of("ce.id", "origin-" + i))
                    + "', " + past + ", 3, 'x', 'y', " + (quarantined ? past : "'retry', " + tables.time(LATER)) + ")");
        }
        for (List<String> chunk : Chunks.of(rows, 1_000)) {
            tables.execute("INSERT INTO " + (quarantined ? "outbox_quarantine" : "outbox_waiting")
                    + " (channel, shard, position, id, aggregatetype, aggregateid, type, schema_version, sequence,"
                    + " content_type, headers, occurred_at, attempts, error_kind, error, "
                    + (quarantined ? "quarantined_at" : "reason, available_at") + ") VALUES "
                    + String.join(",", chunk));
        }
    }

    @Test
    @Tag("guard")
    void oneTransactionRetriesEachEventInItsOwnWayAndKeepsTheirOrder() throws SQLException {
        Event retrying = tables.retry(Event.of("r", 1), LATER, 3);
        Event skipped = tables.quarantined(Event.of("a", 1), "x", "x");
        Event blocker = tables.quarantined(Event.of("a", 2), "x", "x");
        Event first = tables.quarantined(Event.unordered("b"), "circuit-open", "x");
        Event second = tables.quarantined(Event.unordered("b"), "circuit-open", "x");
        tables.block(blocker, 0, true);

        RetryReport preview = operations.retryFailed(QUARANTINED, WHY.asDryRun(), progress -> {});
        RetryReport report = operations.retryFailed(QUARANTINED, WHY, progress -> {});

        assertThat(report.notes())
                .isEqualTo(preview.notes())
                .containsExactly(
                        "By state: 1 retrying, 4 quarantined.",
                        "Events that their aggregates have skipped, and that arrive out of order: 1.");
        assertThat(tables.rows("SELECT id, reason, attempts FROM outbox_waiting ORDER BY available_at, position"))
                .containsExactly(
                        retrying.id() + " retry 0",
                        blocker.id() + " retry 0",
                        first.id() + " retry 0",
                        second.id() + " retry 0",
                        skipped.id() + " replay 0");
        assertThat(tables.rows("SELECT detail FROM outbox_audit ORDER BY at, id"))
                .containsExactly(
                        "Event " + retrying.id() + " will be retried now.",
                        "Event " + skipped.id() + " will be retried now, out of order: its aggregate has skipped it.",
                        "Event " + blocker.id() + " will be retried now, followed by its successors.",
                        "Event " + first.id() + " will be retried now.",
                        "Event " + second.id() + " will be retried now.");
    }

    @Test
    @Tag("guard")
    void oneTransactionDiscardsOnlyWhatIsUnchangedUnderTheLockAndUnblocksOnlyItsAggregates() throws SQLException {
        Event skipped = tables.quarantined(Event.of("a", 1), "x", "x");
        Event retried = tables.quarantined(Event.of("a", 2), "x", "x");
        Event blocker = tables.quarantined(Event.of("b", 1), "x", "x");
        Event unordered = tables.quarantined(Event.unordered("a"), "x", "x");
        tables.block(retried, 0, true);
        tables.block(blocker, 0, true);
        Event staysBlocked = tables.blocked(Event.of("a", 3));
        Event unblocked = tables.blocked(Event.of("b", 2));
        OutboxOperations overtaken = new OperationsDatabase(
                        BeforeStatement.once(
                                ofOperators(), "outbox_shard", () -> operations.republish(retried.id(), WHY)),
                        new Schema(ofOperators(), Schema.Mode.VALIDATE, TableNames.DEFAULT))
                .as("bob");

        BulkOutcome outcome = overtaken.discard(QUARANTINED, WHY, progress -> {});

        assertThat(outcome).isEqualTo(new BulkOutcome(4, 3, Map.of("changed by someone else meanwhile", 1L)));
        assertThat(tables.rows("SELECT id, reason FROM outbox_waiting"))
                .containsExactlyInAnyOrder(retried.id() + " retry", staysBlocked.id() + " blocked");
        assertThat(tables.rows("SELECT id FROM outbox_event"))
                .containsExactly(unblocked.id().toString());
        assertThat(tables.rows("SELECT event_id, event_sequence FROM outbox_audit WHERE actor = 'bob' ORDER BY at, id"))
                .containsExactly(skipped.id() + " 1", blocker.id() + " 1", unordered.id() + " null");
    }
}
