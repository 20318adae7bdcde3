package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Erasure, on every database. */
abstract class ErasureContract extends FairnessContract {

    private static final String ID = "o'neil+%@example.org";
    private static final AggregateKey PERSON = new AggregateKey("orders", "order", ID);
    private static final String TIME = "2020-01-01T00:00:00Z";

    private DataSource ofEraser;
    private OutboxOperations eraser;

    /** Connects with the roles outbox_operator and outbox_eraser. */
    abstract DataSource asEraser() throws SQLException;

    boolean hasRoles() {
        return true;
    }

    @BeforeEach
    void connectEraser() throws SQLException {
        tables.execute("DELETE FROM outbox_aggregate");
        tables.execute("DELETE FROM outbox_inbox_sequence");
        ofEraser = asEraser();
        eraser = operations(ofEraser);
    }

    @Test
    void anAggregateIsErasedFromEveryTableAndOthersStay() throws SQLException {
        fill("other");
        fill(ID);
        List<String> before = tables.everything();
        Erasure preview = eraser.erase(PERSON, true, WHY.asDryRun());
        assertThat(preview.rows().values()).hasSize(8).containsOnly(1L);
        assertThat(tables.everything()).isEqualTo(before);

        Erasure refused = eraser.erase(PERSON, false, WHY);
        assertThat(refused.done()).isFalse();
        assertThat(refused.explanation()).contains("--include-unpublished");

        assertThat(eraser.erase(PERSON, true, Intent.because("Request by " + ID)))
                .isEqualTo(preview);
        assertThat(preview.done()).isTrue();
        for (String table : preview.rows().keySet()) {
            assertThat(tables.rows("SELECT * FROM " + table))
                    .noneMatch(row -> row.contains("neil"))
                    .anyMatch(row -> row.contains("other"));
        }
        assertThat(tables.rows("SELECT actor, action, reason FROM outbox_audit WHERE aggregateid = '[erased]'"))
                .containsExactlyInAnyOrder(
                        "alice skip Call from [erased].",
                        "alice erase ticket 7",
                        "alice erase Request by [erased]",
                        "alice erase Request by [erased]");
        assertThat(eraser.erase(PERSON, true, WHY).explanation()).startsWith("No table has data");
    }

    @Test
    void anEventThatIsUpdatedBeforeItsDeleteReachesTheHistory() throws SQLException {
        tables.retry(Event.of("a", 1), TIME, 1);
        List<Boolean> tried = new ArrayList<>();
        DataSource interrupted = BeforeStatement.once(
                as("outbox_relay"), "DELETE", () -> tried.add(redactUnlessLocked("outbox_waiting")));

        Claim claim = claim(new JdbcOutboxStore(interrupted, schema, 8, true), 20);
        assertThat(claim.settle(Outcome.published(claim.events()))).isOne();

        assertThat(tried).hasSize(1);
        assertThat(tables.rows("SELECT aggregateid FROM outbox_published")).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"outbox_waiting, outbox_quarantine", "outbox_quarantine, outbox_waiting"})
    void movingAnEventDoesNotUndoTheRedactionOfItsError(String from, String to) throws SQLException {
        boolean skips = from.equals("outbox_waiting");
        Event event = Event.of("a", 1);
        tables.block(skips ? tables.retry(event, null, 1) : tables.quarantined(event, "kind", "too large"), 0, true);
        List<Boolean> redacted = new ArrayList<>();
        OutboxOperations interrupted = operations(
                BeforeStatement.once(as("outbox_operator"), "DELETE", () -> redacted.add(redactUnlessLocked(from))));

        assertThat((skips ? interrupted.skip(A, event.id(), WHY) : interrupted.republish(event.id(), WHY)).done())
                .isTrue();

        assertThat(redacted)
                .as("whether the row could change between its copy and its delete")
                .containsExactly(false);
        assertThat(tables.rows("SELECT error FROM " + to)).containsExactly("too large");
    }

    /** An erasure would wait for the lock, and its final count would find the mention in the other table. */
    private boolean redactUnlessLocked(String table) throws SQLException {
        boolean free = !tables.rows(schema.dialect().selectSkipLocked(table)).isEmpty();
        if (free) {
            tables.execute("UPDATE " + table + " SET error = '[erased]'");
        }
        return free;
    }

    @Test
    void theIdIsRedactedWhereverAReasonOrAnErrorMentionsIt() throws SQLException {
        Event poison = tables.quarantined(Event.of(ID, 2), "kind", "error");
        tables.published(Event.of(ID, 1), TIME);
        tables.quarantined(Event.of("other", 1), "kind", "No account for " + ID.toUpperCase(Locale.ROOT));
        Event retried = tables.retry(Event.of("another", 1), null, 1);
        tables.update("UPDATE outbox_waiting SET error = ? WHERE id = ?", "Duplicate of " + ID, retried.id());
        Intent about = Intent.because("Complaint by " + ID);
        operations.replay(
                EventCriteria.in(EventState.PUBLISHED).aggregateId(ID).between(Instant.EPOCH, Instant.now()),
                about,
                progress -> {});
        operations.discard(poison.id(), about);
        assertThat(operations.republish(poison.id(), WHY).explanation()).contains(ID);
        operations.pause("orders", about);
        operations.release(new AggregateKey("orders", "order", "other"), about);
        operations.release(new AggregateKey("orders", "misspelt", ID), WHY);

        Erasure preview = eraser.erase(PERSON, true, WHY.asDryRun());
        assertThat(preview.rows())
                .containsEntry("outbox_audit", 6L)
                .containsEntry("outbox_waiting.error", 1L)
                .containsEntry("outbox_quarantine.error", 1L);
        assertThat(eraser.erase(PERSON, true, WHY)).isEqualTo(preview);

        assertThat(tables.everything())
                .noneMatch(row -> row.toLowerCase(Locale.ROOT).contains("neil"));
        assertThat(tables.rows("SELECT aggregateid, error FROM outbox_quarantine"))
                .containsExactly("other No account for [erased]");
        assertThat(tables.rows("SELECT aggregateid, reason FROM outbox_audit WHERE action = 'release'"))
                .containsExactlyInAnyOrder("other Complaint by [erased]", "[erased] ticket 7");
    }

    /** H2 folds case in the JVM's default locale. */
    @Test
    void aMentionInCapitalsIsRedactedInATurkishLocale() throws SQLException {
        tables.quarantined(Event.of("other", 1), "kind", "No account for MIKE");
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("tr-TR"));
        try {
            eraser.erase(new AggregateKey("orders", "order", "mike"), false, WHY);
        } finally {
            Locale.setDefault(before);
        }
        assertThat(tables.rows("SELECT error FROM outbox_quarantine")).containsExactly("No account for [erased]");
    }

    @Test
    void mentionsAreRedactedEvenIfTheAggregateHasNoRowsLeft() throws SQLException {
        for (int i = 0; i < 101; i++) {
            operations.pause("orders", Intent.because("Complaint by " + ID));
        }
        Erasure erasure = eraser.erase(PERSON, false, WHY);
        assertThat(erasure.rows()).isEqualTo(Map.of("outbox_audit", 101L));
        assertThat(erasure.explanation()).contains("check its channel and type");
        assertThat(tables.everything()).noneMatch(row -> row.contains("neil"));
    }

    @Test
    void aNumericIdSparesTicketsCountsTimesAndOtherAggregatesWithThatId() throws SQLException {
        tables.published(Event.of("1", 1), TIME);
        Event poison = tables.quarantined(Event.of("other", 1), "kind", "error");
        Event invoice = tables.quarantined(Event.of("1", 1), "kind", "Invoice 1 is invalid");
        tables.update("UPDATE outbox_quarantine SET aggregatetype = 'invoice' WHERE id = ?", invoice.id());
        operations.repair(invoice.id(), Repair.tombstone(), Intent.because("Invoice 1"));
        operations.discard(poison.id(), Intent.because("OPS-1: order 1 failed at 1:30 in version 2.1, like 11."));
        operations.republish(poison.id(), WHY);

        assertThat(eraser.erase(new AggregateKey("orders", "order", "1"), false, WHY)
                        .done())
                .isTrue();

        String reason = "OPS-1: order [erased] failed at 1:30 in version 2.1, like 11.";
        assertThat(tables.rows("SELECT reason, detail FROM outbox_audit WHERE action = 'discard'"))
                .singleElement()
                .asString()
                .contains(reason, "with sequence 1 ");
        assertThat(tables.rows("SELECT detail FROM outbox_audit WHERE action = 'republish'"))
                .singleElement()
                .asString()
                .contains(reason);
        assertThat(tables.rows("SELECT aggregateid, reason FROM outbox_audit WHERE action = 'repair'"))
                .containsExactly("1 Invoice 1");
        assertThat(tables.rows("SELECT error FROM outbox_quarantine")).containsExactly("Invoice 1 is invalid");
    }

    @Test
    void theReplayAndTheRefusedReleaseOfAnotherAggregateWithThatIdAreSpared() throws SQLException {
        AggregateKey invoice = new AggregateKey("orders", "invoice", "42");
        tables.published(Event.of("42", 1), TIME);
        tables.execute("UPDATE outbox_published SET aggregatetype = 'invoice'");
        tables.published(Event.of("42", 1), TIME);
        operations.replay(
                EventCriteria.in(EventState.PUBLISHED)
                        .aggregateType("invoice")
                        .aggregateId("42")
                        .between(Instant.EPOCH, Instant.now()),
                Intent.because("Resend invoice 42"),
                progress -> {});
        operations.release(invoice, Intent.because("Unblock invoice 42"));
        operations.release(new AggregateKey("ordres", "order", "42"), Intent.because("Unblock order 42"));
        String audit = "SELECT aggregatetype, aggregateid, reason FROM outbox_audit WHERE action <> 'erase'";

        eraser.erase(new AggregateKey("orders", "order", "42"), true, WHY);
        assertThat(tables.rows(audit))
                .containsExactlyInAnyOrder(
                        "invoice 42 Resend invoice 42",
                        "invoice 42 Unblock invoice 42",
                        "order [erased] Unblock order [erased]");

        eraser.erase(invoice, true, WHY);
        assertThat(tables.rows(audit)).noneMatch(row -> row.contains("42"));
    }

    /** Otherwise the relay would send, or quarantine, what has been reported as erased. */
    @Test
    void anErasureWaitsForTheRelayThatHoldsTheShard() throws Exception {
        tables.pending(Event.of("a", 1));
        FutureTask<Erasure> erasure = new FutureTask<>(() -> eraser.erase(A, true, WHY));
        try (Claim claim = claim(20)) {
            new Thread(erasure).start();
            // InnoDB refreshes its list of transactions only after 100 ms without a reader.
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(200))
                    .until(() ->
                            erasure.isDone() || count(lockWaits(schema.dialect().name())) > 0);
            assertThat(count("outbox_event")).isOne();
            Failed nack = new Failed(claim.events().get(0), true, "kind", "error", Optional.empty(), true);
            claim.settle(new Outcome(List.of(), List.of(nack)));
        }
        assertThat(erasure.get(1, TimeUnit.MINUTES).done()).isTrue();
        assertThat(count("outbox_event") + count("outbox_quarantine") + count("outbox_blocked"))
                .isZero();
    }

    static String lockWaits(String dialect) {
        return switch (dialect) {
            case "h2" -> "information_schema.sessions WHERE blocker_id IS NOT NULL";
            case "postgresql" -> "pg_stat_activity WHERE wait_event_type = 'Lock'";
            default -> "information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'";
        };
    }

    @Test
    void anInterruptedErasurePublishesNothingAndCanBeCompleted() throws SQLException {
        operations.republish(queue("a", 1_010).id(), WHY);
        Claim inFlight = claim(20);
        inFlight.close();
        OutboxOperations crashing = beforeEachTransaction(() -> {
            if (count("outbox_waiting") < 1_010) {
                throw new SQLException("Connection refused");
            }
        });
        assertThatThrownBy(() -> crashing.erase(A, true, WHY)).hasMessageContaining("run it again");
        assertThat(count("outbox_waiting")).isEqualTo(9);
        assertThat(count("outbox_audit WHERE action = 'erase'")).isOne();

        tables.pending(Event.of("a", 1_011));
        tables.pending(Event.of("b", 1));
        assertThat(step(20)).isOne();
        assertThat(eraser.erase(A, true, WHY).done()).isTrue();

        Failed nack = new Failed(inFlight.events().get(0), true, "kind", "error", Optional.empty(), true);
        relay().settle(SHARD, new Outcome(inFlight.events(), List.of(nack)));
        assertThat(eraser.erase(A, true, WHY.asDryRun()).rows()).isEmpty();

        tables.pending(Event.of("a", 1));
        drain();
        assertPublished("a", 1);
    }

    @Test
    void anEventFiredDuringTheErasureSurvivesWithItsCounter() throws SQLException {
        tables.published(Event.of("a", 1), TIME);
        counter("a", 2);
        AtomicBoolean fired = new AtomicBoolean();
        OutboxOperations raced = beforeEachTransaction(() -> {
            if (count("outbox_audit") > 0 && !fired.getAndSet(true)) {
                tables.pending(Event.of("a", 2));
            }
        });
        Erasure erasure = raced.erase(A, false, WHY);
        assertThat(erasure.done()).isFalse();
        assertThat(erasure.explanation()).contains("incomplete");
        assertThat(count("outbox_aggregate")).isOne();
        assertThat(step(20)).isOne();
    }

    @Test
    void aLongHistoryAndASkippedEventNeedNoFlag() throws SQLException {
        tables.blocked("a", 1_011);
        tables.execute("INSERT INTO outbox_published (" + EventColumns.ALL + ", published_at) SELECT "
                + EventColumns.ALL + ", occurred_at FROM outbox_waiting");
        tables.execute("DELETE FROM outbox_waiting");
        tables.block(Event.of("a", 1_012), 1_011, false);
        Set<Integer> left = new HashSet<>();
        Erasure erasure =
                beforeEachTransaction(() -> left.add(count("outbox_published"))).erase(A, false, WHY);
        assertThat(erasure.rows()).isEqualTo(Map.of("outbox_published", 1_010L, "outbox_blocked", 1L));
        assertThat(left).containsOnly(1_010, 10, 0);
    }

    @Test
    void aReturningAggregateContinuesAboveItsOldSequenceOnceFloorsAreInUse() throws SQLException {
        counter("a", 5);
        assertThat(eraser.erase(A, false, WHY).explanation()).contains("restarts at 1");
        try (Connection connection = owner().getConnection()) {
            Sql sql = schema.context().on(connection);
            assertThat(SequenceFloor.START.read(sql)).isZero();
            SequenceFloor.raiseStart(sql, 1);
            long last = SequenceFloor.START.read(sql) + 5;
            counter("a", last);
            assertThat(eraser.erase(A, false, WHY).explanation()).isEqualTo("The aggregate is erased.");
            assertThat(SequenceFloor.START.read(sql)).isGreaterThanOrEqualTo(last);
            sql.update("UPDATE outbox_schema SET applied_at = ? WHERE version < 0", Instant.EPOCH);
        }
    }

    @Test
    void everyCopyOfAPublishedEventIsErased() throws SQLException {
        Event secret = tables.published(Event.of("a", 1), TIME);
        tables.published(secret, "2020-01-02T00:00:00Z");
        tables.published(Event.of("a", 2), TIME);
        tables.quarantined(secret, "kind", "a failed replay");
        assertThat(eraser.erase(secret.id(), WHY).explanation()).contains("discard it first");
        operations.discard(secret.id(), WHY);

        assertThat(eraser.erase(secret.id(), WHY.asDryRun()).done()).isTrue();
        assertThat(eraser.erase(secret.id(), WHY).rows()).isEqualTo(Map.of("outbox_published", 2L));
        assertThat(tables.rows("SELECT sequence FROM outbox_published")).containsExactly("2");
        assertThat(eraser.erase(secret.id(), WHY).done()).isFalse();
        assertThat(count("outbox_audit WHERE action = 'erase'")).isEqualTo(3);
    }

    @Test
    void operatorsCannotEraseAndErasersCannotHideWhoDidWhat() throws SQLException {
        assumeTrue(hasRoles());
        fill(ID);
        List<String> before = tables.everything();
        assertThatThrownBy(() -> operations.erase(PERSON, true, WHY)).hasMessageContaining("outbox_eraser");
        assertDenied(as("outbox_operator"), "UPDATE outbox_audit SET reason = 'x'");
        assertDenied(ofEraser, "UPDATE outbox_audit SET actor = 'x'");
        assertDenied(ofEraser, "DELETE FROM outbox_audit");
        assertThat(tables.everything()).isEqualTo(before);
    }

    private static void assertDenied(DataSource source, String statement) throws SQLException {
        try (Connection connection = source.getConnection()) {
            assertThatThrownBy(() -> Sql.verbatim(connection).update(statement)).hasMessageContaining("denied");
        }
    }

    private OutboxOperations beforeEachTransaction(Executable action) {
        return operations((DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    action.execute();
                    return method.invoke(ofEraser, arguments);
                }));
    }

    /** One row in each table. */
    private void fill(String id) throws SQLException {
        Event first = tables.published(Event.of(id, 1), TIME);
        tables.block(tables.quarantined(Event.of(id, 2), "kind", "error"), 1, true);
        tables.blocked(Event.of(id, 3));
        tables.pending(Event.unordered(id).in(5));
        counter(id, 3);
        tables.update(
                "INSERT INTO outbox_inbox_sequence (consumer, source, aggregatetype, aggregateid, last_sequence,"
                        + " seen_on) VALUES ('billing', 'shop', 'order', ?, 1, CURRENT_DATE)",
                id);
        operations.skip(new AggregateKey("orders", "order", id), first.id(), Intent.because("Call from " + id + "."));
    }

    private void counter(String id, long last) throws SQLException {
        tables.update(
                "INSERT INTO outbox_aggregate (channel, aggregatetype, aggregateid, last_sequence) VALUES ('orders', 'order', ?, ?)",
                id,
                last);
    }
}
