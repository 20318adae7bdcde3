package org.eeoutbox.jpa.operations;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.jpa.store.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/**
 * One erasure of an aggregate, from its channel and from those of its consumers' parked events, in short transactions; a
 * second one completes an interrupted one. Neither its messages nor its audit rows contain the aggregate's id, or a hash from
 * which that could be guessed.
 */
@NullMarked
final class AggregateEraser {

    private static final String ONLY_MENTIONS = "The ID is redacted where other rows mention it. The aggregate has no"
            + " rows of its own; if it should have some, check its channel and type.";

    private final Transactions transactions;
    private final Audit audit;
    private final Intent intent;
    private final AggregateKey aggregate;
    private final boolean amongTenants;
    private final QualifiedId id;
    private final AggregateRows own;
    private DetachedHistory detached = DetachedHistory.ABSENT;

    /** Its own channel comes first, so that none of its events is parked after the copies are gone. */
    private final List<AggregateRows> channels = new ArrayList<>();

    private final Map<String, Long> erased = new TreeMap<>();

    AggregateEraser(
            Transactions transactions, Audit audit, Intent intent, AggregateKey aggregate, boolean amongTenants) {
        this.transactions = transactions;
        this.audit = audit;
        this.intent = intent;
        this.aggregate = aggregate;
        this.amongTenants = amongTenants;
        this.id = amongTenants ? QualifiedId.parse(aggregate.id()) : new QualifiedId(Optional.empty(), aggregate.id());
        this.own = new AggregateRows(aggregate, id.plain());
    }

    Erasure run(boolean includeUnpublished) {
        EraserRole.require(transactions);
        detached = DetachedHistory.find(transactions);
        String otherChannels = findChannels();
        Map<String, Long> found = count();
        boolean hasRows = !found.isEmpty();
        List<AggregateKey> keys =
                channels.stream().map(AggregateRows::aggregate).toList();
        Optional<String> obstacle = step(session -> StrayCopies.obstacle(session.sql(), keys));
        if (obstacle.isPresent()) {
            return refuse(obstacle.get(), found);
        }
        Namesakes namesakes = step(session -> Namesakes.find(session.sql(), id, amongTenants, keys, hasRows));
        String elsewhere = otherChannels + namesakes.advice();
        boolean tenantOmitted = !namesakes.tenants().isEmpty();
        if (tenantOmitted && !hasRows) {
            return refuse("Nothing was erased, because no tenant was named." + elsewhere, found);
        }
        Mentions mentions = new Mentions(
                transactions,
                aggregate,
                id.plain(),
                keys.stream().map(AggregateKey::channel).toList(),
                new Redaction(id, tenantOmitted || id.tenant().isPresent()));
        mentions.count().forEach((name, count) -> found.merge(name, count, Long::sum));
        boolean reachesAll = detached != DetachedHistory.FORBIDDEN;
        if (found.isEmpty() && reachesAll) {
            return refuse("No table has data of this aggregate. Check its channel, type and id." + elsewhere, found);
        }
        if (!includeUnpublished && UnpublishedEvents.TABLES.stream().anyMatch(found::containsKey)) {
            return refuse(
                    "The aggregate has unpublished events, so nothing was erased. Let them be published, or erase"
                            + " them too (--include-unpublished).",
                    found);
        }
        boolean floorInUse = isFloorInUse();
        String result = hasRows ? "The aggregate is erased." : ONLY_MENTIONS;
        if (!reachesAll) {
            result = DetachedHistory.incomplete(transactions.names());
        } else if (tenantOmitted) {
            result = "Only the rows without a tenant are erased.";
        }
        String success = result
                + (floorInUse || count(own, AggregateRows.COUNTER) == 0
                        ? ""
                        : " If it returns, its sequence restarts at 1, so erase it in its consumers' databases too.")
                + elsewhere;
        Erasure expected = new Erasure(reachesAll && !tenantOmitted, success, found);
        return intent.dryRun() ? expected : carryOut(expected, mentions, includeUnpublished, floorInUse);
    }

    private Erasure carryOut(Erasure expected, Mentions mentions, boolean includeUnpublished, boolean floorInUse) {
        record("Erasure started. Rows found: " + expected.rows());
        try {
            for (AggregateRows rows : channels) {
                erase(rows, includeUnpublished, floorInUse);
            }
            repeat(AggregateRows.INBOX, session -> own.eraseInbox(session.sql()));
            mentions.redact().forEach((name, count) -> erased.merge(name, count, Long::sum));
            boolean done = count().isEmpty() && mentions.count().isEmpty();
            String explanation = done
                    ? expected.explanation()
                    : "The erasure is incomplete: the aggregate got new data meanwhile. Stop firing its events and erase it again.";
            record(explanation + " Rows: " + erased);
            return new Erasure(done && expected.done(), explanation, erased);
        } catch (OutboxStoreException e) {
            throw new OutboxStoreException(
                    "The erasure is incomplete, and the aggregate may be blocked until you run it again. "
                            + e.getMessage(),
                    e);
        }
    }

    /**
     * A consumer may call the producer's channel something else, but the same type and id on another channel may also be
     * another aggregate. So such channels are only reported, in the sentence that this returns.
     */
    private String findChannels() {
        channels.add(own);
        List<String> others = new ArrayList<>();
        for (String name : step(session -> new ParkedCopies(session.sql()).channels())) {
            if (name.equals(aggregate.channel())) {
                continue;
            }
            AggregateRows rows =
                    new AggregateRows(new AggregateKey(name, aggregate.type(), aggregate.id()), id.plain());
            if (ParkingChannel.parse(name).orElseThrow().isOf(aggregate.channel())) {
                channels.add(rows);
            } else if (count(rows, AggregateRows.COUNTER) > 0
                    || !step(session -> rows.shards(session.sql())).isEmpty()) {
                others.add(name);
            }
        }
        return others.isEmpty()
                ? ""
                : " Events with this type and ID were also parked on " + String.join(", ", others)
                        + ". If that is the same aggregate, erase it there too.";
    }

    private void erase(AggregateRows rows, boolean includeUnpublished, boolean floorInUse) {
        long last = step(session -> rows.lastSequence(session.sql()));
        for (int shard : step(session -> rows.shards(session.sql()))) {
            eraseShard(rows.aggregate(), shard, includeUnpublished);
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
            session.lockAgainstOperators(rows.aggregate().channel());
            return HistoryLookUp.run(session.sql(), lookUp -> rows.eraseHistory(lookUp, AggregateRows.HISTORY, now));
        });
        if (detached == DetachedHistory.ERASABLE) {
            repeat(DetachedHistory.TABLE, session -> rows.eraseHistory(session.sql(), DetachedHistory.TABLE, now));
        }
        repeat(AggregateRows.AUDIT, session -> rows.redactAudit(session.sql()));
    }

    private void eraseShard(AggregateKey key, int shard, boolean includeUnpublished) {
        UnpublishedEvents.Step step;
        do {
            step = step(session -> {
                session.lockIfServed(new ShardId(key.channel(), shard));
                UnpublishedEvents events = new UnpublishedEvents(session.sql(), session.dialect(), key, shard);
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
        List<String> tables = new ArrayList<>(AggregateRows.TABLES);
        if (detached == DetachedHistory.ERASABLE) {
            tables.add(DetachedHistory.TABLE);
        }
        for (String table : tables) {
            // The inbox does not record the channel.
            for (AggregateRows rows : table.equals(AggregateRows.INBOX) ? List.of(own) : channels) {
                counts.merge(table, count(rows, table), Long::sum);
            }
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private long count(AggregateRows rows, String table) {
        return step(session -> rows.count(session.sql(), table));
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
        String reason = own.redact(intent.reason());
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
