package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.Place.Row;
import org.eeoutbox.jpa.store.state.Transitions;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;

/**
 * Copies history to where it leaves again. Pages come in the order of publication, in which the positions of an aggregate
 * rise. The copies of a page are due at one time, so the relay sends them by position, and each page after the one before:
 * what else becomes due in the meantime has its place between them.
 */
final class Replay {

    private static final int PAGE = 500;
    private static final Duration PACE = Duration.ofMillis(100);
    private static final String THERE = "pending, waiting or quarantined already, or found twice";

    private final Transactions transactions;
    private final Audit audit;
    private final Intent intent;

    Replay(Transactions transactions, Audit audit, Intent intent) {
        this.transactions = transactions;
        this.audit = audit;
        this.intent = intent;
    }

    BulkOutcome run(EventCriteria criteria, Consumer<BulkOutcome> progress) {
        if (criteria.state() != EventState.PUBLISHED) {
            throw new OutboxOperationException(
                    "Only published events can be replayed, but the criteria select " + criteria.state() + " ones.");
        }
        if (criteria.from().isEmpty()) {
            throw new OutboxOperationException("A replay needs the time range; set it with EventCriteria.between.");
        }
        // What is replayed is published again: without an end this would never come to one.
        Instant start = transactions.run(
                "read the current time", session -> session.sql().now());
        // A consumer would get both the original and its parked copy, or an event that this application never
        // published.
        List<String> excluded = criteria.channel().isPresent() || criteria.id().isPresent()
                ? List.of()
                : transactions.run("list the channels", session -> new ParkedCopies(session.sql()).channels());
        Tally tally = new Tally();
        String position = null;
        List<Row> page;
        Instant next = start;
        do {
            page = page(criteria, excluded, start, position);
            if (!page.isEmpty()) {
                List<Row> rows = page;
                Instant due = next;
                int copied = transactions.run(
                        "replay events", intent.dryRun(), session -> copy(session, criteria, rows, due));
                tally.done(copied);
                tally.passedOver(THERE, rows.size() - copied);
                progress.accept(tally.outcome());
                position = Position.after(page.get(page.size() - 1));
                next = next.plus(PACE);
            }
        } while (page.size() == PAGE);
        return tally.outcome();
    }

    private List<Row> page(EventCriteria criteria, List<String> excluded, Instant start, String position) {
        Conditions conditions = Conditions.of(criteria).and("e.published_at <= ?", start);
        if (position != null) {
            Position.apply(conditions, Place.PUBLISHED, position);
        }
        if (!excluded.isEmpty()) {
            conditions.and("e.channel NOT IN (" + Sql.repeat("?", excluded.size()) + ")", excluded.toArray());
        }
        return transactions.run("find events", session -> Finder.page(session.sql(), criteria, conditions, PAGE));
    }

    /** The locks keep two replays of the same events apart. They lock no shard, since much history can take a while to read. */
    private int copy(Session session, EventCriteria criteria, List<Row> rows, Instant due) throws SQLException {
        TreeSet<String> channels = new TreeSet<>();
        rows.forEach(row -> channels.add(row.aggregate().channel()));
        for (String channel : channels) {
            session.lockAgainstOperators(channel);
        }
        Instant first = rows.get(0).info().since();
        Instant last = rows.get(rows.size() - 1).info().since();
        List<UUID> ids = rows.stream().map(row -> row.info().id()).toList();
        int copied = Transitions.replay(session.sql(), ids, first, last, due);
        if (copied > 0) {
            // An id without a channel or a type may select several aggregates.
            List<AggregateKey> aggregates =
                    rows.stream().map(Row::aggregate).distinct().toList();
            boolean named = (criteria.aggregateId().isPresent() || rows.size() == 1) && aggregates.size() == 1;
            audit.about(
                    session.sql(),
                    "replay",
                    intent,
                    named ? aggregates.get(0) : null,
                    rows.size() == 1 ? ids.get(0) : null,
                    copied + " events published from " + first + " to " + last + " are sent again, from event "
                            + rows.get(0).info().id() + " to "
                            + rows.get(rows.size() - 1).info().id() + ".");
        }
        return copied;
    }
}
