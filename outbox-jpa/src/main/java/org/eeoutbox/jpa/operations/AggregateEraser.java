package org.eeoutbox.jpa.operations;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.jpa.store.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/**
 * One erasure of an aggregate, in short transactions; a second one completes an interrupted one. Neither its messages nor
 * its audit rows contain the aggregate's id, or a hash from which that could be guessed.
 */
@NullMarked
final class AggregateEraser {

    private static final String ONLY_MENTIONS = "The ID is redacted where other rows mention it. The aggregate has no"
            + " rows of its own; if it should have some, check its channel and type.";

    private final Transactions transactions;
    private final Audit audit;
    private final Intent intent;
    private final AggregateKey aggregate;
    private final AggregateRows rows;
    private final Mentions mentions;
    private final Map<String, Long> erased = new TreeMap<>();

    AggregateEraser(Transactions transactions, Audit audit, Intent intent, AggregateKey aggregate) {
        this.transactions = transactions;
        this.audit = audit;
        this.intent = intent;
        this.aggregate = aggregate;
        this.rows = new AggregateRows(aggregate);
        this.mentions = new Mentions(transactions, aggregate);
    }

    Erasure run(boolean includeUnpublished) {
        EraserRole.require(transactions);
        Map<String, Long> found = count();
        boolean hasRows = !found.isEmpty();
        mentions.count().forEach((name, count) -> found.merge(name, count, Long::sum));
        if (found.isEmpty()) {
            return refuse("No table has data of this aggregate. Check its channel, type and id.", found);
        }
        if (!includeUnpublished && UnpublishedEvents.TABLES.stream().anyMatch(found::containsKey)) {
            return refuse(
                    "The aggregate has unpublished events, so nothing was erased. Let them be published, or erase"
                            + " them too (--include-unpublished).",
                    found);
        }
        boolean floorInUse = isFloorInUse();
        String success = (hasRows ? "The aggregate is erased." : ONLY_MENTIONS)
                + (floorInUse || !found.containsKey(AggregateRows.COUNTER)
                        ? ""
                        : " If it returns, its sequence restarts at 1, so erase it in its consumers' databases too.");
        if (intent.dryRun()) {
            return new Erasure(true, success, found);
        }
        record("Erasure started. Rows found: " + found);
        try {
            erase(includeUnpublished, floorInUse);
            boolean done = count().isEmpty() && mentions.count().isEmpty();
            String explanation = done
                    ? success
                    : "The erasure is incomplete: the aggregate got new data meanwhile. Stop firing its events and erase it again.";
            record(explanation + " Rows: " + erased);
            return new Erasure(done, explanation, erased);
        } catch (OutboxStoreException e) {
            throw new OutboxStoreException(
                    "The erasure is incomplete, and the aggregate may be blocked until you run it again. "
                            + e.getMessage(),
                    e);
        }
    }

    private void erase(boolean includeUnpublished, boolean floorInUse) {
        long last = step(session -> rows.lastSequence(session.sql()));
        for (int shard : step(session -> rows.shards(session.sql()))) {
            eraseShard(shard, includeUnpublished);
        }
        if (floorInUse) {
            step(session -> {
                SequenceFloor.raiseStart(session.sql(), last);
                return true;
            });
        }
        // A new counter would number events below those that are left.
        add(
                AggregateRows.COUNTER,
                step(session -> rows.shards(session.sql()).isEmpty() ? rows.eraseCounter(session.sql(), last) : 0));
        Instant now = step(session -> session.sql().now());
        repeat(AggregateRows.HISTORY, session -> {
            // A replay must not copy rows while they are deleted. The final count finds earlier copies.
            session.lockAgainstOperators(aggregate.channel());
            return rows.eraseHistory(session.sql(), now);
        });
        repeat(AggregateRows.INBOX, session -> rows.eraseInbox(session.sql()));
        repeat(AggregateRows.AUDIT, session -> rows.redactAudit(session.sql()));
        mentions.redact().forEach((name, count) -> erased.merge(name, count, Long::sum));
    }

    private void eraseShard(int shard, boolean includeUnpublished) {
        UnpublishedEvents.Step step;
        do {
            step = step(session -> {
                session.lockIfServed(new ShardId(aggregate.channel(), shard));
                UnpublishedEvents events = new UnpublishedEvents(session.sql(), session.dialect(), aggregate, shard);
                return includeUnpublished ? events.erase(AggregateRows.STEP) : events.eraseUnusedBlock();
            });
            step.rows().forEach(this::add);
        } while (step.more());
    }

    /** Raising the floor for the first time changes the numbering of all new aggregates, which one erasure should not. */
    private boolean isFloorInUse() {
        return step(session ->
                session.sql().exists("SELECT 1 FROM outbox_schema WHERE version = ?", SequenceFloor.SCHEMA_VERSION)
                        && SequenceFloor.START.read(session.sql()) > 0);
    }

    private Map<String, Long> count() {
        Map<String, Long> counts = new TreeMap<>();
        for (String table : AggregateRows.TABLES) {
            counts.put(table, step(session -> rows.count(session.sql(), table)));
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private void repeat(String table, Transactions.Work<Integer> work) {
        for (int count = step(work); count > 0; count = step(work)) {
            add(table, count);
        }
    }

    private void add(String table, int count) {
        if (count > 0) {
            erased.merge(table, (long) count, Long::sum);
        }
    }

    private Erasure refuse(String explanation, Map<String, Long> found) {
        if (!intent.dryRun()) {
            record(Decision.NOTHING_DONE + explanation);
        }
        return new Erasure(false, explanation, found);
    }

    private void record(String detail) {
        AggregateKey anonymous = new AggregateKey(aggregate.channel(), aggregate.type(), AggregateRows.ERASED);
        String reason = rows.redact(intent.reason());
        // Replacing a short id can make a reason too long.
        Intent redacted = Intent.because(
                reason.length() <= Intent.MAX_REASON
                        ? reason
                        : reason.substring(0, reason.offsetByCodePoints(Intent.MAX_REASON, -1)));
        step(session -> {
            audit.about(session.sql(), "erase", redacted, anonymous, null, detail);
            return true;
        });
    }

    private <T> T step(Transactions.Work<T> work) {
        return transactions.run("erase the aggregate", work);
    }
}
