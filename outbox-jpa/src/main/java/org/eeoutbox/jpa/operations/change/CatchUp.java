package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.copies.RequestRows;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory;
import org.eeoutbox.jpa.store.rollout.CatchUpSupport;
import org.eeoutbox.jpa.store.rollout.RolloutTable;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.CatchUpReport;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.jspecify.annotations.Nullable;

/** Stores a {@linkplain ReprocessRequest#ofMissed request} for each published event that one consumer has missed. Used for one run. */
public final class CatchUp {

    private static final int PAGE = 200;
    private static final String DISCARDED = "an operator has discarded them";

    /** One transaction's result, with a reason for each event that it has passed over. */
    private record Step(List<EventInfo> requested, List<String> passedOver) {}

    private final Operator operator;
    private final Intent intent;
    private final EventCriteria criteria;
    private final String consumer;
    private final String channel;
    private final String ownChannel;
    private final Map<String, Long> passedOver = new TreeMap<>();
    /** Null in a dry run. */
    private @Nullable HoldOfRun hold;

    private long matched;
    private long done;

    public CatchUp(Operator operator, Intent intent, EventCriteria criteria, String consumer) {
        Reprocess.requireValidName(consumer);
        if (criteria.state() != EventState.PUBLISHED
                || criteria.channel().isEmpty()
                || criteria.from().isEmpty()
                || criteria.includesParked()) {
            throw new OutboxOperationException(
                    "To catch up, select published events by their channel and a time range, without parked ones.");
        }
        this.operator = operator;
        this.intent = intent;
        this.criteria = criteria;
        this.consumer = consumer;
        this.channel = criteria.channel().orElseThrow();
        this.ownChannel = Parking.channel(channel, consumer);
    }

    /** Delivers the events of the selected types, or of all that the consumer takes if none is selected. */
    public CatchUpReport run(Set<String> selected, Consumer<BulkOutcome> progress) {
        selected.forEach(criteria::type); // Rejects a text that no database can compare.
        Instant keysFrom = operator.run("find the consumer", session -> {
            requireInbox(session.sql());
            return CatchUpSupport.keysExpectedFrom(session.sql(), channel, consumer);
        });
        List<String> types = operator.run(
                "find the consumer's types", session -> new RolloutTable(session.sql()).types(channel, consumer));
        if (intent.dryRun()) {
            return queue(types, selected, keysFrom, progress);
        }
        HoldOfRun begun = operator.run(
                "hold the consumer's new events", session -> HoldOfRun.begin(session, ownChannel, criteria, selected));
        hold = begun;
        try {
            CatchUpReport report = queue(types, selected, keysFrom, progress);
            operator.run("release the consumer's new events", begun::finish);
            return report;
        } catch (OutboxStoreException failure) {
            // The hold stays, as if the command had been killed.
            throw new OutboxStoreException(
                    "The catch-up has stopped after queueing " + LogText.count(done, "event") + ". "
                            + failure.getMessage() + " " + CatchUpHold.advice(channel, consumer),
                    failure);
        } catch (OutboxOperationException refusal) {
            if (done == 0) {
                operator.run("release the consumer's new events", begun::undo);
            }
            throw refusal;
        }
    }

    private CatchUpReport queue(
            List<String> types, Set<String> selected, Instant keysFrom, Consumer<BulkOutcome> progress) {
        Instant start = operator.now();
        EventQuery query =
                EventQuery.of(criteria).ofTypes(types).ofTypes(selected).and("e.published_at <= ?", start);
        OvertakenEvents overtaken = new OvertakenEvents(operator, channel, consumer);
        SeenEvents seen = new SeenEvents();
        query.forEachPage(operator, PAGE, page -> {
            // A dry run rolls back the requests by which a real one recognises the events of earlier pages.
            List<LocatedEvent> rows = intent.dryRun() ? seen.withoutRepeats(page) : page;
            if (rows.isEmpty()) {
                return;
            }
            Step step =
                    operator.run("deliver missed events", intent.dryRun(), session -> step(session, rows, keysFrom));
            step.passedOver().forEach(reason -> passedOver.merge(reason, 1L, Long::sum));
            matched += step.requested().size() + step.passedOver().size();
            done += step.requested().size();
            if (intent.dryRun()) {
                step.requested().forEach(overtaken::add);
            }
            progress.accept(new BulkOutcome(matched, done, passedOver));
        });
        if (matched == done + passedOver.getOrDefault(DISCARDED, 0L)) {
            operator.run(
                    "close the consumer's gaps",
                    intent.dryRun(),
                    session -> new RolloutTable(session.sql()).caughtUp(criteria, selected, start, consumer));
        }
        return new CatchUpReport(
                new BulkOutcome(matched, done, passedOver),
                intent.dryRun() ? OptionalLong.of(overtaken.count()) : OptionalLong.empty());
    }

    private void requireInbox(Sql sql) throws SQLException {
        ConsumerDirectory.Entry served = new ConsumerDirectory(sql)
                .runningOnRelays().stream()
                        .filter(each ->
                                each.channel().equals(channel) && each.name().equals(consumer))
                        .findFirst()
                        .orElseThrow(() -> new OutboxOperationException(
                                "No running relay has the consumer '" + consumer + "' of the channel '"
                                        + channel
                                        + "'. Check both names, and that its application runs and publishes that channel. "
                                        + Reprocess.OTHER_CONSUMERS));
        if (!served.idempotent() || new RolloutTable(sql).hasEffectsWithoutKeys(channel, consumer)) {
            throw new OutboxOperationException("The consumer '" + consumer
                    + "' has run without @Idempotent or with a @Fallback, so the inbox does not show which events it has missed."
                    + " Find the events that have had no effect, and reprocess each.");
        }
    }

    /** The oldest missed event is checked first, so a refusal comes before any request is stored. */
    private void requireKeyExpected(EventInfo missed, Instant from) {
        if (missed.since().isBefore(from)) {
            throw new OutboxOperationException(
                    "The consumer '" + consumer + "' has run without @Idempotent, so the inbox does not show"
                            + " whether it has processed event " + missed.id()
                            + ". Select only later events with --from=" + from
                            + ". Among the earlier ones, find those that have had no effect, and reprocess each.");
        }
    }

    /** The locks keep other requests and erasures away. */
    private Step step(Session session, List<LocatedEvent> rows, Instant keysFrom) throws SQLException {
        session.lockAgainstOperators(channel);
        session.lockAgainstOperators(ownChannel);
        RequestRows requests = new RequestRows(session.sql(), ownChannel);
        requests.register(channel);
        if (hold != null) {
            hold.renew(session);
        }
        ConsumerTraces traces = new ConsumerTraces(session.sql(), channel, consumer, rows);
        Set<UUID> seen = new HashSet<>();
        List<EventInfo> missed = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (LocatedEvent row : rows) {
            EventInfo event = row.info();
            if (traces.hasReceived(event) || !seen.add(event.id())) {
                continue;
            }
            if (traces.wasDiscarded(event)) {
                reasons.add(DISCARDED);
            } else {
                requireKeyExpected(event, keysFrom);
                missed.add(event);
            }
        }
        MissedRequests stored = new MissedRequests(requests, traces);
        stored.store(missed);
        reasons.addAll(stored.passedOver());
        List<EventInfo> requested = stored.requested();
        if (!requested.isEmpty()) {
            String detail = "The consumer '" + consumer + "' gets " + requested.size()
                    + " missed events of the channel '" + channel + "', from event "
                    + requested.get(0).id() + " to "
                    + requested.get(requested.size() - 1).id() + ".";
            Audit.write(session, "catch-up", intent, new Decision(/* done= */ true, detail, null, null));
        }
        return new Step(requested, reasons);
    }
}
