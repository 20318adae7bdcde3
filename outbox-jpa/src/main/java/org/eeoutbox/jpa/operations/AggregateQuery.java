package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.OutboxInspection;
import org.jspecify.annotations.NullMarked;

/**
 * Reads one aggregate on all channels: its newest rows in each event table, and its audit entries. Only outbox_event has no
 * index by aggregate, which would slow down capture.
 */
@NullMarked
final class AggregateQuery {

    private static final int COPIES_PER_EVENT = 10;
    private static final int MAX_ACTIONS = 5_000;

    /** How many of its aggregate's newest events show which consumers a single event has. */
    private static final int NEIGHBOURS = 50;

    private final Lookup lookup;
    private final AggregateRef aggregate;
    private final Set<SeenRow> rows = new LinkedHashSet<>();
    private boolean cut;

    AggregateQuery(Lookup lookup, AggregateRef aggregate) {
        this.lookup = lookup;
        this.aggregate = aggregate;
    }

    AggregateView view(Paging paging) throws SQLException {
        EventGroups groups = read(paging.rowsToRead(), Optional.empty());
        List<EventFacts> all = groups.events();
        List<EventFacts> shown = IntStream.range(0, all.size())
                .filter(place -> place < paging.size() || all.get(place).needsAttention())
                .limit(2L * paging.size())
                .mapToObj(all::get)
                .toList();
        List<EventView> events = new EventDescriber(lookup, owned(), shown).describe(shown);
        boolean firedHere = all.stream().anyMatch(event -> event.ownChannel().isPresent());
        List<AggregateView.Progress> progress =
                firedHere ? List.of() : new SequenceSearch(lookup).progress(aggregate.type(), aggregate.storedId());
        return new Views.Aggregate(
                owned(), events, cut || shown.size() < all.size(), groups.otherActions(), progress, lookup.notes());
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

    /** The same without their consumers. */
    List<EventFacts> facts(String id) throws SQLException {
        return read(NEIGHBOURS, Optional.of(id)).events().stream()
                .filter(event -> isNamed(event, id))
                .toList();
    }

    private static boolean isNamed(EventFacts event, String id) {
        return event.id().equals(id)
                || EventFacts.uuid(id).filter(event.rowIds()::contains).isPresent();
    }

    /** A stored id such as {@code acme/42} has a tenant if its rows say so. */
    private AggregateRef owned() {
        return rows.stream()
                .map(SeenRow::aggregate)
                .filter(stored -> stored.tenant().isPresent())
                .findFirst()
                .orElse(aggregate);
    }

    private EventGroups read(int newest, Optional<String> wanted) throws SQLException {
        // In the order in which rows move, so that one that moves on meanwhile is not missed.
        for (Place place : Place.values()) {
            if (read(place, where(place), newest) == newest) {
                int copies = newest * COPIES_PER_EVENT;
                cut |= read(place, where(place).and("NOT " + SeenRow.IS_COPY), newest) == newest;
                cut |= read(place, where(place).and(SeenRow.IS_COPY), copies) == copies;
            }
        }
        List<SeenAction> actions = SeenAction.read(
                lookup,
                new Conditions().and("aggregateid = ? AND aggregatetype = ?", aggregate.storedId(), aggregate.type()),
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
    private void complete(List<SeenAction> actions, Optional<String> wanted) throws SQLException {
        Set<UUID> named = new HashSet<>();
        for (SeenAction action : actions) {
            action.entry().eventId().ifPresent(named::add);
            action.originId().flatMap(EventFacts::uuid).ifPresent(named::add);
        }
        wanted.flatMap(EventFacts::uuid).ifPresent(named::add);
        rows.forEach(row -> row.heldAt().ifPresent(named::add));
        readMissing(named);
        if (wanted.isPresent()) {
            String original = rows.stream()
                    .filter(row -> row.id().toString().equals(wanted.get()))
                    .flatMap(row -> row.originalId().stream())
                    .findFirst()
                    .orElse(wanted.get());
            for (Place place : Place.values()) {
                read(place, EventSearch.copiesOf(original, where(place)), OutboxInspection.MAX_PAGE);
            }
        }
        readMissing(rows.stream()
                .flatMap(row -> row.originalId().flatMap(EventFacts::uuid).stream())
                .collect(Collectors.toSet()));
        for (List<Long> sequences : Lookup.chunks(actions.stream()
                .filter(action -> action.originId().isEmpty())
                .flatMap(action -> action.origin().stream())
                .map(SeenAction.Origin::sequence)
                .collect(Collectors.toSet()))) {
            Conditions conditions = where(Place.PUBLISHED).and(Lookup.in("e.sequence", sequences), sequences.toArray());
            read(Place.PUBLISHED, conditions, MAX_ACTIONS);
        }
    }

    private void readMissing(Set<UUID> ids) throws SQLException {
        Set<UUID> missing = new HashSet<>(ids);
        rows.forEach(row -> missing.remove(row.id()));
        for (List<UUID> chunk : Lookup.chunks(missing)) {
            for (Place place : Place.values()) {
                read(place, where(place).and(Lookup.in("e.id", chunk), chunk.toArray()), MAX_ACTIONS);
            }
        }
    }

    /** Returns how many rows there were. */
    private int read(Place place, Conditions conditions, int newest) throws SQLException {
        if (isIndexedByChannel(place) && lookup.channels(place).isEmpty()) {
            return 0;
        }
        List<SeenRow> found = SeenRow.read(lookup, place, conditions, newest);
        rows.addAll(found);
        return found.size();
    }

    private Conditions where(Place place) throws SQLException {
        Conditions conditions = new Conditions()
                .and("e.aggregatetype = ? AND e.aggregateid = ?", aggregate.type(), aggregate.storedId());
        if (isIndexedByChannel(place)) {
            List<String> channels = lookup.channels(place);
            conditions.and(Lookup.in("e.channel", channels), channels.toArray());
        }
        return conditions;
    }

    private static boolean isIndexedByChannel(Place place) {
        return place == Place.WAITING || place == Place.QUARANTINED;
    }
}
