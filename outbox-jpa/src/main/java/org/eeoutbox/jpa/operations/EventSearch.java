package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventView;
import org.jspecify.annotations.NullMarked;

/** Finds the aggregates that have an event, a received event or a parked copy with some id. */
@NullMarked
record EventSearch(Lookup lookup) {

    private static final int MAX_ROWS = 100;

    /** A copy is moved to the history when the call that stored its key has ended. */
    private static final Duration SETTLEMENT = Duration.ofMinutes(5);

    static Conditions copiesOf(String originalId, Conditions conditions) {
        return conditions
                .and(SeenRow.IS_COPY)
                .and("e.headers LIKE ? ESCAPE '!'", Headers.pattern(ParkingChannel.ORIGINAL_ID, originalId));
    }

    /** The events with this id, with their consumers. */
    List<EventView> views(String id, Optional<String> tenant) throws SQLException {
        Set<AggregateRef> aggregates = aggregates(id);
        boolean known = !aggregates.isEmpty();
        aggregates.removeIf(aggregate -> !belongs(aggregate, tenant));
        if (aggregates.isEmpty()) {
            InboxEvidence inbox = new InboxEvidence(lookup, tenant, List.of(ReceivedEvent.of(id)));
            if (known && !inbox.hasMarkers()) {
                return List.of(); // It is another tenant's.
            }
            Map<String, Instant> keys = inbox.firstUses(id);
            for (Instant at : keys.values()) {
                aggregates.addAll(deliveredCopies(id, at.minusSeconds(1), Optional.of(at.plus(SETTLEMENT))));
            }
            aggregates.removeIf(aggregate -> !belongs(aggregate, tenant));
            if (aggregates.isEmpty() && !keys.isEmpty()) {
                List<EventFacts> received = inbox.keysPerSource(id).stream()
                        .map(key -> new EventFacts(id, key))
                        .toList();
                return new EventDescriber(lookup, Optional.empty(), tenant, received).describe(received);
            }
        }
        Map<List<String>, AggregateRef> distinct = new LinkedHashMap<>();
        aggregates.forEach(each -> distinct.putIfAbsent(List.of(each.type(), each.storedId()), each));
        List<EventView> views = new ArrayList<>();
        for (AggregateRef aggregate : distinct.values()) {
            AggregateRef owned = tenant.map(name -> AggregateRef.ofTenant(
                            name,
                            aggregate.type(),
                            QualifiedId.parse(aggregate.storedId(), tenant).plain()))
                    .filter(named -> named.storedId().equals(aggregate.storedId()))
                    .orElse(aggregate);
            views.addAll(new AggregateQuery(lookup, owned).views(id));
        }
        return views;
    }

    /** An event without a tenant is found for all: it may have been parked before its tenant was known. */
    private static boolean belongs(AggregateRef aggregate, Optional<String> tenant) {
        return tenant.isEmpty()
                || QualifiedId.parse(aggregate.storedId())
                        .tenant()
                        .orElse(tenant.get())
                        .equals(tenant.get());
    }

    /** An id, and those of the copies that were parked of that event. */
    Set<UUID> withCopies(UUID event) throws SQLException {
        String id = event.toString();
        Set<AggregateRef> aggregates = aggregates(id);
        if (aggregates.isEmpty() && hasUnlinkedActions(event)) {
            aggregates.addAll(deliveredCopies(id, Finder.earliest(event), Optional.empty()));
        }
        Set<UUID> ids = new LinkedHashSet<>(Set.of(event));
        for (AggregateRef aggregate : aggregates) {
            for (EventFacts facts : new AggregateQuery(lookup, aggregate).facts(id)) {
                if (facts.id().equals(id)) {
                    ids.addAll(facts.rowIds());
                }
            }
        }
        return ids;
    }

    /** Whether an operation on a copy was recorded without its original's id, so that only the history can tell. */
    private boolean hasUnlinkedActions(UUID event) throws SQLException {
        Conditions conditions =
                new Conditions().and("at >= ? AND event_id IS NOT NULL AND channel LIKE '%@%'", Finder.earliest(event));
        if (lookup.hasVersion(6)) {
            conditions.and("origin_id IS NULL");
        }
        return !SeenAction.read(lookup, conditions, 1).isEmpty();
    }

    /** Asks every table that can answer without a scan of the history. */
    private Set<AggregateRef> aggregates(String id) throws SQLException {
        Set<AggregateRef> found = new LinkedHashSet<>();
        UUID uuid = EventFacts.uuid(id).orElse(null);
        if (uuid != null) {
            for (Place place : Place.values()) {
                Conditions conditions = new Conditions().and("e.id = ?", uuid);
                if (place == Place.PUBLISHED) {
                    conditions.and("e.published_at >= ?", Finder.earliest(uuid));
                }
                found.addAll(read(place, conditions));
            }
            if (!found.isEmpty()) {
                return found;
            }
        }
        for (Place place : Finder.LIVE) {
            List<String> channels = lookup.channels(place).stream()
                    .filter(name -> ParkingChannel.parse(name).isPresent())
                    .toList();
            if (!channels.isEmpty()) {
                found.addAll(read(
                        place,
                        copiesOf(id, new Conditions().and(Lookup.in("e.channel", channels), channels.toArray()))));
            }
        }
        if (lookup.hasVersion(6)) {
            found.addAll(audited(new Conditions().and("origin_id = ?", id)));
        }
        if (uuid != null && found.isEmpty()) {
            found.addAll(audited(new Conditions().and("event_id = ? AND at >= ?", uuid, Finder.earliest(uuid))));
        }
        return found;
    }

    /** No index has the original's id, so this reads all history of the period. */
    private List<AggregateRef> deliveredCopies(String id, Instant from, Optional<Instant> until) throws SQLException {
        if (lookup.registeredChannels().stream()
                .allMatch(name -> ParkingChannel.parse(name).isEmpty())) {
            return List.of();
        }
        Conditions conditions = copiesOf(id, new Conditions().and("e.published_at >= ?", from));
        until.ifPresent(end -> conditions.and("e.published_at <= ?", end));
        return read(Place.PUBLISHED, conditions);
    }

    private List<AggregateRef> read(Place place, Conditions conditions) throws SQLException {
        return SeenRow.read(lookup, place, conditions, MAX_ROWS).stream()
                .map(SeenRow::aggregate)
                .toList();
    }

    private List<AggregateRef> audited(Conditions conditions) throws SQLException {
        return SeenAction.read(lookup, conditions, MAX_ROWS).stream()
                .filter(SeenAction::isDone)
                .flatMap(action -> action.entry().aggregate().stream())
                .map(key -> AggregateRef.of(key.type(), key.id()))
                .toList();
    }
}
