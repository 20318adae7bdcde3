package org.eeoutbox.jpa.operations.erase;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.state.AggregateGroup;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;

/**
 * An aggregate, on its channel and on those of its consumers' parked copies. Neither the messages nor the audit rows contain
 * its id, or a hash from which that could be guessed.
 */
final class AggregateScope implements ErasureScope {

    private static final String ONLY_MENTIONS = "The ID is redacted where other rows mention it. The aggregate has no"
            + " rows of its own; if it should have some, check its channel and type.";

    private final ErasureSteps steps;
    private final AggregateKey aggregate;
    private final boolean includeUnpublished;
    private final QualifiedId id;
    private final AggregateRows own;

    /**
     * The aggregate's rows on each channel. The original channel comes first, so that no event is parked after the
     * copies have been erased.
     */
    private final List<AggregateRows> channels = new ArrayList<>();

    /** The channels on which the same type and id occur, and which this erasure leaves alone. */
    private final List<String> otherChannels = new ArrayList<>();

    private final List<AggregateKey> keys;
    private final Map<String, Long> ownRows;
    private final Namesakes namesakes;
    private final Mentions mentions;

    /** Reads where the aggregate has rows. */
    AggregateScope(ErasureSteps steps, AggregateKey aggregate, boolean includeUnpublished) {
        this.steps = steps;
        this.aggregate = aggregate;
        this.includeUnpublished = includeUnpublished;
        boolean amongTenants = steps.run(Session::hasTenants);
        this.id = amongTenants ? QualifiedId.parse(aggregate.id()) : new QualifiedId(Optional.empty(), aggregate.id());
        this.own = new AggregateRows(aggregate, id.plain());
        findChannels();
        this.keys = channels.stream().map(AggregateRows::aggregate).toList();
        this.ownRows = count();
        this.namesakes =
                steps.run(session -> Namesakes.find(session.sql(), id, amongTenants, keys, !ownRows.isEmpty()));
        IdRedaction redaction = new IdRedaction(
                id, !namesakes.tenants().isEmpty() || id.tenant().isPresent());
        this.mentions = new Mentions(
                steps.operator(),
                aggregate,
                id.plain(),
                keys.stream().map(AggregateKey::channel).toList(),
                redaction);
    }

    @Override
    public Plan plan() {
        Optional<String> obstacle = steps.run(session -> StrayCopies.obstacle(session.sql(), keys));
        if (obstacle.isPresent()) {
            return Plan.rejection(obstacle.get(), ownRows);
        }
        String elsewhere = adviceOnChannels() + namesakes.advice();
        boolean tenantOmitted = !namesakes.tenants().isEmpty();
        if (tenantOmitted && ownRows.isEmpty()) {
            return Plan.rejection("Nothing was erased, because no tenant was named." + elsewhere, ownRows);
        }
        Map<String, Long> found = new TreeMap<>(ownRows);
        mentions.count().forEach((name, count) -> found.merge(name, count, Long::sum));
        Optional<String> gap = steps.history().gap();
        String onChannel = otherChannels.isEmpty() ? "" : " on the channel '" + aggregate.channel() + "'";
        if (found.isEmpty() && gap.isEmpty()) {
            return Plan.rejection(
                    "No table has data of this aggregate" + onChannel + ". Check its channel, type and id." + elsewhere,
                    found);
        }
        if (!includeUnpublished && UnpublishedEvents.TABLES.stream().anyMatch(found::containsKey)) {
            return Plan.rejection(
                    "The aggregate has unpublished events, so nothing was erased. Let them be published, or erase"
                            + " them too (--include-unpublished)." + elsewhere,
                    found);
        }
        String result = ownRows.isEmpty()
                ? ONLY_MENTIONS
                : "The aggregate is erased" + (onChannel.isEmpty() ? "" : " only") + onChannel + ".";
        if (!otherChannels.isEmpty() && ownRows.keySet().equals(Set.of(AggregateRows.INBOX))) {
            result = "No table has data of this aggregate" + onChannel
                    + ", so check that name. Only its inbox sequences are erased, which belong to no channel.";
        }
        if (tenantOmitted) {
            result = "Only the rows without a tenant are erased.";
        }
        String restart = steps.isFloorInUse() || count(own, AggregateRows.COUNTER) == 0
                ? ""
                : " If it returns, its sequence restarts at 1, so erase it in its consumers' databases too.";
        return Plan.of(gap.isEmpty() && !tenantOmitted, gap.orElse(result) + restart + elsewhere, found);
    }

    @Override
    public void erase() {
        boolean floorInUse = steps.isFloorInUse();
        channels.forEach(rows -> erase(rows, floorInUse));
        steps.repeat(AggregateRows.INBOX, session -> own.eraseInbox(session.sql()));
        mentions.redact().forEach(steps::add);
    }

    @Override
    public Optional<String> remainder() {
        return count().isEmpty() && mentions.count().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The erasure is incomplete: the aggregate got new data meanwhile. Stop firing its events and erase it again.");
    }

    @Override
    public String mayBeBlocked() {
        return "the aggregate";
    }

    private void findChannels() {
        channels.add(own);
        for (String name : steps.run(session -> session.copies().channels())) {
            if (!name.equals(aggregate.channel()) && ParkingChannel.isOf(name, aggregate.channel())) {
                channels.add(new AggregateRows(new AggregateKey(name, aggregate.type(), aggregate.id()), id.plain()));
            }
        }
        otherChannels.addAll(
                steps.run(session -> own.channels(session.sql(), steps.history().tables())));
        channels.forEach(rows -> otherChannels.remove(rows.aggregate().channel()));
    }

    /**
     * An aggregate can have events on several channels, and a consumer may call the producer's channel something else. But the same
     * type and id on another channel may also be another aggregate, so such channels are only reported.
     */
    private String adviceOnChannels() {
        if (otherChannels.isEmpty()) {
            return "";
        }
        List<String> parked = otherChannels.stream().filter(Copies::isCopy).toList();
        List<String> others =
                otherChannels.stream().filter(name -> !Copies.isCopy(name)).toList();
        String advice = "";
        if (!others.isEmpty()) {
            advice += " These channels still have data with this type and ID: " + String.join(", ", others) + ".";
        }
        if (!parked.isEmpty()) {
            advice += " Events with this type and ID were also parked on " + String.join(", ", parked) + ".";
        }
        return advice + " If that is the same aggregate, erase it there too.";
    }

    private void erase(AggregateRows rows, boolean floorInUse) {
        long last = steps.run(session -> rows.lastSequence(session.sql()));
        AggregateGroup alone = AggregateGroup.of(rows.aggregate());
        for (int shard : steps.run(session -> rows.shards(session.sql()))) {
            steps.eraseUnpublished(alone, shard, includeUnpublished);
        }
        if (floorInUse) {
            steps.raiseFloor(last);
        }
        if (steps.run(session -> AggregateRows.unfinished(session.sql(), alone)).isEmpty()) {
            steps.add(AggregateRows.COUNTER, steps.run(session -> rows.eraseCounter(session.sql(), last)));
        }
        Instant now = steps.run(session -> session.sql().now());
        for (String table : steps.history().tables()) {
            steps.repeat(table, session -> rows.eraseHistory(session, table, now));
        }
        steps.repeat(AggregateRows.AUDIT, session -> rows.redactAudit(session.sql()));
    }

    private Map<String, Long> count() {
        Map<String, Long> counts = new TreeMap<>();
        for (String table : steps.history().withOtherTables()) {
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

    @Override
    public void audit(Session session, Intent intent, boolean done, String text) throws SQLException {
        AggregateKey anonymous = new AggregateKey(aggregate.channel(), aggregate.type(), AggregateRows.ERASED);
        String reason = own.redact(intent.reason());
        // Replacing a short id can make a reason too long.
        Intent redacted = Intent.because(
                reason.length() <= Intent.MAX_REASON
                        ? reason
                        : reason.substring(0, reason.offsetByCodePoints(Intent.MAX_REASON, -1)));
        Audit.write(session, "erase", redacted, new Decision(done, text, anonymous, null));
    }
}
