package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.operations.SubmittedForm;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.AuditLog;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.presence.ReportTable;
import org.eeoutbox.jpa.store.rollout.RolloutTable;
import org.eeoutbox.jpa.store.state.Transitions;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;

/**
 * Copies events from the history into {@code outbox_waiting}, in the order of their publication. All events of a page are due
 * at the same time, so the relay sends them by position. Each page is due a little later than the one before, which lets other
 * waiting events through in between. Used for one replay.
 */
public final class Replay {

    private static final int PAGE = 500;
    private static final Duration PACE = Duration.ofMillis(100);

    private final Operator operator;
    private final Intent intent;
    private int pages;

    public Replay(Operator operator, Intent intent) {
        this.operator = operator;
        this.intent = intent;
    }

    public BulkOutcome run(EventCriteria criteria, Consumer<BulkOutcome> progress) {
        if (criteria.state() != EventState.PUBLISHED) {
            throw new OutboxOperationException(
                    "Only published events can be replayed, but the criteria select " + criteria.state() + " ones.");
        }
        if (criteria.from().isEmpty()) {
            throw new OutboxOperationException("A replay needs the time range; set it with EventCriteria.between.");
        }
        // A replayed event is published again, and must not match a second time.
        Instant start = operator.now();
        BulkCounts counts = new BulkCounts("pending, waiting or quarantined already");
        SeenEvents seen = new SeenEvents();
        selection(operator, criteria).and("e.published_at <= ?", start).forEachPage(operator, PAGE, page -> {
            List<LocatedEvent> rows = seen.withoutRepeats(page);
            if (rows.isEmpty()) {
                return;
            }
            Instant due = start.plus(PACE.multipliedBy(pages++));
            replay(criteria, rows, due).ifPresent(copied -> progress.accept(counts.add(rows.size(), copied)));
        });
        operator.run(
                "close the gaps that the replay has filled",
                intent.dryRun(),
                session -> new RolloutTable(session.sql()).replayed(criteria, start)
                        + new ReportTable(session.sql())
                                .replayed(session.consumers().reports(), criteria, start));
        return counts.outcome();
    }

    /** The events that a replay sends. Copies match only by their channel, their consumer or their id. A consumer would otherwise get an event twice, or one that was never published here. */
    public static EventQuery selection(Operator operator, EventCriteria criteria) {
        EventQuery query = EventQuery.of(criteria);
        if ((criteria.channel().isPresent() && !criteria.includesParked())
                || criteria.consumer().isPresent()
                || criteria.id().isPresent()) {
            return query;
        }
        List<String> channels = new ArrayList<>(
                operator.run("list the channels", session -> session.copies().channels()));
        criteria.channel().ifPresent(channels::remove);
        return channels.isEmpty()
                ? query
                : query.and("e.channel NOT IN (" + Sql.repeat("?", channels.size()) + ")", channels.toArray());
    }

    /** Returns how many of a page's events it has copied; empty if another submission of the same form has run that page. */
    private OptionalInt replay(EventCriteria criteria, List<LocatedEvent> rows, Instant due) {
        Supplier<OptionalInt> transaction =
                () -> operator.run("replay events", intent.dryRun(), session -> copy(session, criteria, rows, due));
        SubmittedForm form = SubmittedForm.current().orElse(null);
        if (form == null) {
            return transaction.get();
        }
        SubmittedForm page = form.page(rows.getFirst().id(), rows.getLast().id());
        OptionalInt copied = page.run(transaction);
        if (copied.isEmpty()) {
            form.skip(page);
        }
        return copied;
    }

    /** The locks keep two replays of the same events apart. They lock no shard, since much history can take a while to read. */
    private OptionalInt copy(Session session, EventCriteria criteria, List<LocatedEvent> rows, Instant due)
            throws SQLException {
        Set<String> channels = new TreeSet<>();
        rows.forEach(row -> channels.add(row.aggregate().channel()));
        for (String channel : channels) {
            session.lockAgainstOperators(channel);
        }
        SubmittedForm page = SubmittedForm.current().orElse(null);
        if (page != null && new AuditLog(session).entry(page.entryId()).isPresent()) {
            return OptionalInt.empty();
        }
        Instant first = rows.get(0).info().since();
        Instant last = rows.get(rows.size() - 1).info().since();
        List<UUID> ids = rows.stream().map(LocatedEvent::id).toList();
        int copied = Transitions.replay(session.sql(), ids, first, last, due);
        if (copied > 0) {
            // An id without a channel or a type may select several aggregates.
            List<AggregateKey> aggregates =
                    rows.stream().map(LocatedEvent::aggregate).distinct().toList();
            boolean named = (criteria.aggregateId().isPresent() || rows.size() == 1) && aggregates.size() == 1;
            String detail = copied + " events published from " + first + " to " + last + " are sent again, from event "
                    + ids.get(0) + " to " + ids.get(ids.size() - 1) + "." + filters(criteria);
            Decision decision = new Decision(
                    /* done= */ true, detail, named ? aggregates.get(0) : null, ids.size() == 1 ? ids.get(0) : null);
            Audit.write(session, "replay", intent, decision);
        }
        return OptionalInt.of(copied);
    }

    /** The aggregate's id is left out, because it may be personal data. So is the period's end, which each preview sets to the present. */
    private static String filters(EventCriteria criteria) {
        StringJoiner filters = new StringJoiner(", ", " Filters: ", ".");
        criteria.tenant().ifPresent(tenant -> filters.add("tenant '" + tenant + "'"));
        criteria.channel().ifPresent(channel -> filters.add("channel '" + channel + "'"));
        criteria.consumer().ifPresent(consumer -> filters.add("consumer '" + consumer + "'"));
        criteria.aggregateType().ifPresent(type -> filters.add("aggregate type '" + type + "'"));
        criteria.type().ifPresent(type -> filters.add("type '" + type + "'"));
        filters.add(criteria.from()
                .filter(Instant.EPOCH::isBefore)
                .map(from -> "from " + from)
                .orElse("from the beginning"));
        return filters.toString();
    }
}
