package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.operations.audit.AuditRecord;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.Cursor;
import org.eeoutbox.jpa.operations.tables.EventIds;
import org.eeoutbox.jpa.operations.tables.LinkedRow;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Paging;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.store.presence.SubscriptionTable;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.OutboxInspection;

/**
 * Reads one aggregate on all channels: its newest rows in each event table, and its audit entries. Only outbox_event has no
 * index by aggregate, which would slow down capture.
 */
public final class AggregateQuery {

    /** The most events that are read from one table. Each page reads them all, for the totals. */
    private static final int MAX_EVENTS = 10_000;

    private static final int COPIES_PER_EVENT = 10;
    private static final int MAX_COPIES = 30_000;
    private static final int MAX_ACTIONS = 5_000;

    /** How many of its aggregate's newest events show which consumers a single event has. */
    private static final int NEIGHBOURS = 50;

    private final EventLookup lookup;
    private final AggregateRef aggregate;
    private final Set<LinkedRow> rows = new LinkedHashSet<>();
    private boolean cut;

    AggregateQuery(EventLookup lookup, AggregateRef aggregate) {
        this.lookup = lookup;
        this.aggregate = aggregate;
    }

    /** Shows a page of an aggregate's events, and its totals. */
    public static AggregateView view(Operator operator, AggregateRef aggregate, int limit, Optional<String> from) {
        Paging paging = new Paging(limit, OutboxInspection.MAX_PAGE);
        AggregateRef owned = operator.impliedTenant()
                .map(tenant -> AggregateRef.ofTenant(tenant, aggregate.type(), aggregate.id()))
                .orElse(aggregate);
        // Rejects a type or an id that no table can hold.
        EventCriteria.in(EventState.PENDING).aggregateType(owned.type()).aggregateId(owned.storedId());
        return EventLookup.run(
                operator, "read an aggregate", lookup -> new AggregateQuery(lookup, owned).view(paging.size(), from));
    }

    private AggregateView view(int size, Optional<String> from) throws SQLException {
        EventGroups groups = read(MAX_EVENTS + 1, Optional.empty());
        List<EventFacts> all = groups.events();
        int start = from.map(cursor -> indexAfter(all, new Cursor(cursor))).orElse(0);
        int end = Math.min(start + size, all.size());
        List<EventFacts> shown = new ArrayList<>(all.subList(start, end));
        if (from.isEmpty()) {
            for (EventFacts older : all.subList(end, all.size())) {
                if (older.blocks() || (older.isQuarantined() && shown.size() < 2 * size)) {
                    shown.add(older);
                }
            }
        }
        boolean more = start + shown.size() < all.size();
        EventDescriber describer = new EventDescriber(lookup, owned(), all);
        boolean firedHere = all.stream().anyMatch(event -> event.ownChannel().isPresent());
        List<AggregateView.Progress> progress =
                firedHere ? List.of() : new SequenceSearch(lookup).progress(aggregate.type(), aggregate.storedId());
        List<AggregateView.Summary> summary = describer.summarize(all);
        notePauses(summary);
        return new Views.Aggregate(
                owned(),
                describer.describe(shown),
                cut || more,
                more ? Optional.of(cursor(all.get(end - 1)).text()) : Optional.empty(),
                new Count(all.size(), cut),
                summary,
                all.stream().filter(EventFacts::blocks).map(EventFacts::id).toList(),
                groups.otherActions(),
                progress,
                lookup.notes());
    }

    private void notePauses(List<AggregateView.Summary> summary) throws SQLException {
        for (SubscriptionTable.Row row : lookup.session().consumers().subscriptions()) {
            row.pause()
                    .filter(pause ->
                            summary.stream().anyMatch(each -> each.consumer().equals(Optional.of(pause.consumer()))))
                    .ifPresent(pause -> lookup.note("The consumer '" + pause.consumer() + "' of the channel '"
                            + pause.channel() + "' is paused, so "
                            + (row.subscription().parks() || row.bypassed() ? "its" : "all that channel's")
                            + " events wait."));
        }
    }

    /** Another producer's id may have any characters, so it appears only as a hash. */
    private static Cursor cursor(EventFacts event) {
        return Cursor.of(event.time(), Integer.toHexString(event.id().hashCode()));
    }

    /** The time decides only if the cursor's event has left the tables, since the sequence may overrule it. */
    private static int indexAfter(List<EventFacts> events, Cursor last) {
        for (int index = 0; index < events.size(); index++) {
            if (cursor(events.get(index)).equals(last)) {
                return index + 1;
            }
        }
        Instant time = last.time(0);
        return (int)
                events.stream().takeWhile(event -> event.time().isAfter(time)).count();
    }

    /** The events with this id, however old they are. */
    List<EventView> views(String id) throws SQLException {
        List<EventFacts> all = read(NEIGHBOURS, Optional.of(id)).events();
        List<EventFacts> wanted =
                all.stream().filter(event -> isNamed(event, id)).toList();
        List<EventFacts> context = Stream.concat(wanted.stream(), all.stream().limit(NEIGHBOURS))
                .distinct()
                .toList();
        return new EventDescriber(lookup, owned(), context).describe(wanted);
    }

    /**
     * Returns the stored facts of the events with this id, however old they are, without describing their consumers.
     */
    List<EventFacts> facts(String id) throws SQLException {
        return read(NEIGHBOURS, Optional.of(id)).events().stream()
                .filter(event -> isNamed(event, id))
                .toList();
    }

    private static boolean isNamed(EventFacts event, String id) {
        return event.id().equals(id)
                || EventIds.parse(id).filter(event.rowIds()::contains).isPresent();
    }

    /** A stored id such as {@code acme/42} has a tenant if its rows say so. */
    private AggregateRef owned() {
        return rows.stream()
                .map(LinkedRow::aggregate)
                .filter(stored -> stored.tenant().isPresent())
                .findFirst()
                .orElse(aggregate);
    }

    private EventGroups read(int newest, Optional<String> wanted) throws SQLException {
        // In the order in which rows move, so that one that moves on meanwhile is not missed.
        for (StateTable table : StateTable.values()) {
            if (read(table, where(table), newest) == newest) {
                int copies = Math.min(newest * COPIES_PER_EVENT, MAX_COPIES);
                cut |= read(table, where(table).and("NOT " + Copies.MAY_BE_COPY), newest) == newest;
                cut |= read(table, where(table).and(Copies.MAY_BE_COPY), copies) == copies;
            }
        }
        List<AuditRecord> actions = lookup.audit(
                Fragment.of("aggregateid = ? AND aggregatetype = ?", aggregate.storedId(), aggregate.type()),
                MAX_ACTIONS);
        if (actions.size() == MAX_ACTIONS) {
            lookup.note("Only the aggregate's newest " + MAX_ACTIONS + " audit entries were read.");
        }
        if (cut) {
            complete(actions, wanted);
        }
        return new EventGroups(aggregate.storedId(), rows, actions);
    }

    /** Reads the older rows that others refer to, since an event without its row would pass for a received or an erased one. */
    private void complete(List<AuditRecord> actions, Optional<String> wanted) throws SQLException {
        Set<UUID> named = new HashSet<>();
        for (AuditRecord action : actions) {
            action.entry().eventId().ifPresent(named::add);
            action.originId().flatMap(EventIds::parse).ifPresent(named::add);
        }
        wanted.flatMap(EventIds::parse).ifPresent(named::add);
        rows.forEach(row -> row.heldAt().ifPresent(named::add));
        readMissing(named);
        if (wanted.isPresent()) {
            String original = rows.stream()
                    .filter(row -> row.id().toString().equals(wanted.get()))
                    .flatMap(row -> row.originalId().stream())
                    .findFirst()
                    .orElse(wanted.get());
            for (StateTable table : StateTable.values()) {
                read(table, where(table).and(Copies.MAY_BE_COPY).and(Copies.of(original)), OutboxInspection.MAX_PAGE);
            }
        }
        readMissing(rows.stream()
                .flatMap(row -> row.originalId().flatMap(EventIds::parse).stream())
                .collect(Collectors.toSet()));
        Set<Long> ofUnnamed = actions.stream()
                .filter(action -> action.originId().isEmpty())
                .flatMap(action -> action.origin().stream())
                .map(AuditRecord.Origin::sequence)
                .collect(Collectors.toSet());
        for (List<Long> sequences : Chunks.of(ofUnnamed, EventLookup.CHUNK)) {
            Fragment condition = where(StateTable.PUBLISHED).and(Fragment.in("e.sequence", sequences));
            read(StateTable.PUBLISHED, condition, MAX_ACTIONS);
        }
    }

    private void readMissing(Set<UUID> ids) throws SQLException {
        Set<UUID> missing = new HashSet<>(ids);
        rows.forEach(row -> missing.remove(row.id()));
        for (List<UUID> chunk : Chunks.of(missing, EventLookup.CHUNK)) {
            for (StateTable table : StateTable.values()) {
                read(table, where(table).and(Fragment.in("e.id", chunk)), MAX_ACTIONS);
            }
        }
    }

    /** Returns how many rows there were. */
    private int read(StateTable table, Fragment condition, int newest) throws SQLException {
        if (table.hasFailures() && lookup.channels(table).isEmpty()) {
            return 0;
        }
        List<LinkedRow> found = lookup.events(table, condition, newest);
        rows.addAll(found);
        return found.size();
    }

    private Fragment where(StateTable table) throws SQLException {
        Fragment condition =
                Fragment.of("e.aggregatetype = ? AND e.aggregateid = ?", aggregate.type(), aggregate.storedId());
        return table.hasFailures() ? condition.and(Fragment.in("e.channel", lookup.channels(table))) : condition;
    }
}
