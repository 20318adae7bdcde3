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
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;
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
    private final ErasureSteps steps;
    private DetachedHistory detached = DetachedHistory.ABSENT;

    /** Its own channel comes first, so that none of its events is parked after the copies are gone. */
    private final List<AggregateRows> channels = new ArrayList<>();

    AggregateEraser(
            Transactions transactions, Audit audit, Intent intent, AggregateKey aggregate, boolean amongTenants) {
        this.transactions = transactions;
        this.audit = audit;
        this.intent = intent;
        this.aggregate = aggregate;
        this.amongTenants = amongTenants;
        this.id = amongTenants ? QualifiedId.parse(aggregate.id()) : new QualifiedId(Optional.empty(), aggregate.id());
        this.own = new AggregateRows(aggregate, id.plain());
        this.steps = new ErasureSteps(transactions, "erase the aggregate");
    }

    Erasure run(boolean includeUnpublished) {
        EraserRole.require(transactions);
        detached = DetachedHistory.find(transactions);
        String otherChannels = findChannels();
        Map<String, Long> found = count();
        boolean hasRows = !found.isEmpty();
        List<AggregateKey> keys =
                channels.stream().map(AggregateRows::aggregate).toList();
        Optional<String> obstacle = steps.run(session -> StrayCopies.obstacle(session.sql(), keys));
        if (obstacle.isPresent()) {
            return refuse(obstacle.get(), found);
        }
        Namesakes namesakes = steps.run(session -> Namesakes.find(session.sql(), id, amongTenants, keys, hasRows));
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
        boolean floorInUse = steps.isFloorInUse();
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
            steps.repeat(AggregateRows.INBOX, session -> own.eraseInbox(session.sql()));
            mentions.redact().forEach(steps::add);
            boolean done = count().isEmpty() && mentions.count().isEmpty();
            String explanation = done
                    ? expected.explanation()
                    : "The erasure is incomplete: the aggregate got new data meanwhile. Stop firing its events and erase it again.";
            record(explanation + " Rows: " + steps.erased());
            return new Erasure(done && expected.done(), explanation, steps.erased());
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
        for (String name : steps.run(session -> new ParkedCopies(session.sql()).channels())) {
            if (name.equals(aggregate.channel())) {
                continue;
            }
            AggregateRows rows =
                    new AggregateRows(new AggregateKey(name, aggregate.type(), aggregate.id()), id.plain());
            if (ParkingChannel.parse(name).orElseThrow().isOf(aggregate.channel())) {
                channels.add(rows);
            } else if (count(rows, AggregateRows.COUNTER) > 0
                    || !steps.run(session -> rows.shards(session.sql())).isEmpty()) {
                others.add(name);
            }
        }
        return others.isEmpty()
                ? ""
                : " Events with this type and ID were also parked on " + String.join(", ", others)
                        + ". If that is the same aggregate, erase it there too.";
    }

    private void erase(AggregateRows rows, boolean includeUnpublished, boolean floorInUse) {
        long last = steps.run(session -> rows.lastSequence(session.sql()));
        steps.eraseUnpublished(rows, includeUnpublished);
        if (floorInUse) {
            steps.raiseFloor(last);
        }
        steps.add(AggregateRows.COUNTER, steps.run(session -> rows.eraseCounter(session.sql(), last)));
        Instant now = steps.run(session -> session.sql().now());
        steps.repeat(AggregateRows.HISTORY, session -> rows.eraseHistory(session, AggregateRows.HISTORY, now));
        if (detached == DetachedHistory.ERASABLE) {
            steps.repeat(DetachedHistory.TABLE, session -> rows.eraseHistory(session, DetachedHistory.TABLE, now));
        }
        steps.repeat(AggregateRows.AUDIT, session -> rows.redactAudit(session.sql()));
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
        return steps.run(session -> rows.count(session.sql(), table));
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
        steps.run(session -> {
            audit.about(session.sql(), "erase", redacted, anonymous, null, detail);
            return true;
        });
    }
}
