package org.eeoutbox.jpa.operations.tables;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.Page;

/** The events that match an operator's criteria, in the order in which they are listed, from a cursor on. */
public record EventQuery(EventCriteria criteria, Fragment condition) {

    private static final Duration SHORTEST_PERIOD = Duration.ofMillis(50);
    private static final Duration LONGEST_PERIOD = Duration.ofDays(1);

    public static EventQuery of(EventCriteria criteria) {
        return of(criteria, "e." + StateTable.of(criteria.state()).since());
    }

    private static EventQuery of(EventCriteria criteria, String since) {
        Optional<String> storedId = criteria.aggregateId().map(id -> new QualifiedId(criteria.tenant(), id).stored());
        Fragment condition = Fragment.EMPTY
                .andIfPresent(TenantRows.ID_MATCHES, criteria.tenant().map(TenantRows::idsOf))
                .andIfPresent("e.channel = ?", criteria.channel().filter(channel -> !criteria.includesParked()))
                .andIfPresent("e.aggregatetype = ?", criteria.aggregateType())
                .andIfPresent("e.aggregateid = ?", storedId)
                .andIfPresent("e.type = ?", criteria.type())
                .andIfPresent("e.id = ?", criteria.id())
                .and(errorKind(criteria))
                .andIfPresent(since + " >= ?", criteria.from())
                .andIfPresent(since + " < ?", criteria.until());
        if (criteria.isScheduled()) {
            condition = condition.and(
                    "e.reason IN (?, ?) AND e.available_at IS NOT NULL", Waiting.SCHEDULED, Waiting.DELAYED);
        }
        return new EventQuery(criteria, condition);
    }

    /**
     * {@link PermanentFailureException} also selects a parked event that is quarantined for the permanent failure with which it
     * was parked, whatever class was thrown. Up to release 10, that was its error kind.
     */
    private static Fragment errorKind(EventCriteria criteria) {
        Optional<String> kind = criteria.errorKind();
        if (criteria.state() == EventState.QUARANTINED
                && kind.equals(Optional.of(PermanentFailureException.class.getSimpleName()))) {
            return Fragment.of(
                    "(e.error_kind = ? OR (e.attempts = 1 AND e.headers LIKE ?))",
                    kind.orElseThrow(),
                    "%\"" + ParkingChannel.FAILURE + "\":\"permanent %");
        }
        return Fragment.EMPTY.andIfPresent("e.error_kind = ?", kind);
    }

    /**
     * The criteria as a condition for every table of unpublished events. It reads only columns that a move between them keeps, so
     * times are those of the events' occurrence, and a consumer selects only its parked events.
     */
    public static Fragment inAnyState(Session session, EventCriteria criteria) throws SQLException {
        EventQuery query = of(criteria, "e.occurred_at");
        return query.condition.and(query.byConsumer(session, /* withConsumer= */ false));
    }

    public EventQuery and(String text, Object... values) {
        return new EventQuery(criteria, condition.and(text, values));
    }

    /** Selects only the events of some types, or all if none is given. */
    public EventQuery ofTypes(Collection<String> types) {
        return types.isEmpty() ? this : new EventQuery(criteria, condition.and(Fragment.in("e.type", types)));
    }

    /** Reads the page that follows a cursor, or the first one. */
    public Page<ListedEvent> page(Operator operator, Paging paging, Optional<String> from) {
        RowOrder order = RowOrder.ofList(criteria);
        return paging.page(
                from.map(text -> after(order, new Cursor(text)))
                        .orElse(this)
                        .readListed(operator, order, paging.rowsToRead()),
                Map.Entry::getValue,
                row -> order.cursor(row.getKey()));
    }

    /** Passes on all events, in pages that are not empty. No transaction is open while the action runs. */
    public void forEachPage(Operator operator, int size, Consumer<List<LocatedEvent>> action) {
        List<LocatedEvent> page = read(operator, size);
        while (!page.isEmpty()) {
            action.accept(page);
            page = page.size() < size ? List.of() : readAfter(operator, page);
        }
    }

    /**
     * Reads the page that follows a full one. PostgreSQL's index on the history's time is not sorted, so a page costs as much as
     * the period that the query selects. That period therefore starts short, and grows until it has a full page.
     */
    private List<LocatedEvent> readAfter(Operator operator, List<LocatedEvent> previous) {
        int size = previous.size();
        LocatedEvent last = previous.get(size - 1);
        RowOrder order = RowOrder.ofBulk(criteria);
        EventQuery rest = after(order, order.cursor(last));
        if (isHistory()) {
            Instant from = last.info().since();
            Duration period = Duration.between(previous.get(0).info().since(), from)
                    .multipliedBy(2)
                    .plus(SHORTEST_PERIOD);
            for (; period.compareTo(LONGEST_PERIOD) < 0; period = period.multipliedBy(4)) {
                List<LocatedEvent> page =
                        rest.and("e.published_at < ?", from.plus(period)).read(operator, size);
                if (page.size() == size) {
                    return page;
                }
            }
        }
        return rest.read(operator, size);
    }

    /** The channels that have such events, sorted. */
    public List<String> channels(Operator operator) {
        StateTable table = StateTable.of(criteria.state());
        Fragment select = Fragment.of("SELECT DISTINCT e.channel FROM " + table.tableName() + " e");
        return operator.run("find the events' channels", session -> {
            Fragment whole = condition.and(byConsumer(session, table.hasFailures()));
            return session.sql().strings(select.where(whole)).stream().sorted().toList();
        });
    }

    private List<LocatedEvent> read(Operator operator, int limit) {
        return readListed(operator, RowOrder.ofBulk(criteria), limit).stream()
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<Map.Entry<LocatedEvent, ListedEvent>> readListed(Operator operator, RowOrder order, int limit) {
        boolean byKey = criteria.id().isPresent() || criteria.aggregateId().isPresent();
        StateTable table = StateTable.of(criteria.state());
        return operator.run(criteria.isScheduled() ? "find scheduled events" : "find events", session -> {
            Fragment whole = condition.and(byConsumer(session, table.hasFailures()));
            return HistoryLookUp.runIf(
                    isHistory() && byKey,
                    session.sql(),
                    sql -> session.events().listed(table, whole, order.columns, limit));
        });
    }

    /** The part of the criteria that depends on which channels hold parked events. */
    private Fragment byConsumer(Session session, boolean withConsumer) throws SQLException {
        Optional<String> channel = criteria.channel();
        Optional<String> consumer = criteria.consumer();
        if (!criteria.includesParked() || (channel.isEmpty() && consumer.isEmpty())) {
            return Fragment.EMPTY;
        }
        List<String> channels = new ArrayList<>(session.copies().channels());
        channels.removeIf(name -> !ParkingChannel.holds(name, channel.filter(given -> !given.equals(name)), consumer));
        if (consumer.isEmpty()) {
            channels.add(channel.orElseThrow());
        }
        Fragment parked = Fragment.in("e.channel", channels);
        if (consumer.isEmpty() || !withConsumer) {
            return parked;
        }
        Fragment failed = Fragment.of(EventReader.FAILED_CONSUMER + " = ?", consumer.get())
                .andIfPresent("e.channel = ?", channel);
        return Fragment.join(" OR ", List.of(parked, failed)).parenthesized();
    }

    private boolean isHistory() {
        return criteria.state() == EventState.PUBLISHED;
    }

    private EventQuery after(RowOrder order, Cursor last) {
        return new EventQuery(criteria, condition.and(order.after(last)));
    }
}
