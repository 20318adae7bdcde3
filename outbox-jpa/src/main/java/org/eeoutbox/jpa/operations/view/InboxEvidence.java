package org.eeoutbox.jpa.operations.view;

import static org.eeoutbox.jpa.store.InboxKeyNames.BY_SOURCE;
import static org.eeoutbox.jpa.store.InboxKeyNames.BY_TENANT;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.store.InboxKeyNames;

/**
 * Finds out which consumers have processed some events. A key is committed with its effect, and nothing else stores one: a skip,
 * a discard and a failure move only the sequence, and a retired tenant's event leaves nothing.
 *
 * <p>The bare key of an id is not enough where a marker says that keys per source or per tenant decide. It may then be that of
 * another producer's or tenant's event.
 */
final class InboxEvidence {

    static final String KEYS = "outbox_inbox";
    static final String MARKERS = "outbox_inbox_sequence";

    private static final int MAX_SOURCES = 20;

    /** What the inbox says about one event and one consumer. */
    sealed interface Finding {}

    record Processed(Instant at) implements Finding {}

    /** The inbox has no key for the event. */
    record Absent() implements Finding {}

    /** The inbox may or may not have one. */
    record Doubtful(String reason) implements Finding {}

    private record Key(String consumer, String id) {}

    private record Marker(String source, Key key) {}

    private final EventLookup lookup;
    private final Optional<String> tenant;
    private final List<String> candidates;
    private final Map<Key, Instant> keys = new HashMap<>();
    private final Set<Marker> markers = new HashSet<>();

    /** Reads the keys of one tenant's events, with one probe for each consumer and key. */
    InboxEvidence(EventLookup lookup, Optional<String> tenant, Collection<ReceivedEvent> events) throws SQLException {
        this.lookup = lookup;
        this.tenant = tenant;
        Set<String> ids = new HashSet<>();
        for (ReceivedEvent event : events) {
            ids.add(event.id());
            event.idScope().ifPresent(scope -> ids.add(InboxKeyNames.scoped(event)));
        }
        candidates = ids.isEmpty() ? List.of() : lookup.consumers();
        readKeys(candidates, ids);
        if (!keys.isEmpty()) {
            readMarkers();
        }
        if (tenant.isPresent()) {
            readKeys(
                    consumers(),
                    markers.stream()
                            .filter(marker -> marker.source().equals(BY_TENANT))
                            .map(marker -> InboxKeyNames.ofTenant(marker.key().id(), tenant.get()))
                            .collect(Collectors.toSet()));
        }
    }

    private void readKeys(Collection<String> consumers, Set<String> ids) throws SQLException {
        for (List<String> chunk : Chunks.of(consumers.isEmpty() ? Set.<String>of() : ids, EventLookup.CHUNK)) {
            Fragment condition = Fragment.in("consumer", consumers).and(Fragment.in("event_id", chunk));
            lookup.list(
                            KEYS,
                            row -> Map.entry(
                                    new Key(row.getString("consumer"), row.getString("event_id")),
                                    Objects.requireNonNull(lookup.sql().instant(row, "processed_at"))),
                            Fragment.of("SELECT consumer, event_id, processed_at FROM " + KEYS)
                                    .where(condition))
                    .forEach(key -> keys.put(key.getKey(), key.getValue()));
        }
    }

    private void readMarkers() throws SQLException {
        Set<String> consumers = consumers();
        Set<String> ids = keys.keySet().stream().map(Key::id).collect(Collectors.toSet());
        for (List<String> chunk : Chunks.of(ids, EventLookup.CHUNK)) {
            Fragment condition = Fragment.in("consumer", consumers)
                    .and("source IN (?, ?) AND aggregatetype = ''", BY_SOURCE, BY_TENANT)
                    .and(Fragment.in("aggregateid", chunk))
                    .and("last_sequence = ?", InboxKeyNames.MARKED);
            markers.addAll(lookup.list(
                    MARKERS,
                    row -> new Marker(
                            row.getString("source"), new Key(row.getString("consumer"), row.getString("aggregateid"))),
                    Fragment.of("SELECT source, consumer, aggregateid FROM " + MARKERS)
                            .where(condition)));
        }
    }

    /** The consumers that have a key with the id of any of the events. */
    private Set<String> consumers() {
        return keys.keySet().stream().map(Key::consumer).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Follows the keys in the same way as the inbox does when it stores them. */
    Finding of(String consumer, ReceivedEvent event) {
        Key key = new Key(consumer, event.id());
        if (!lookup.canRead(KEYS) || (keys.containsKey(key) && !lookup.canRead(MARKERS))) {
            return new Doubtful("The database user may not read the inbox.");
        }
        if (markers.contains(new Marker(BY_SOURCE, key))) {
            if (event.idScope().isEmpty()) {
                return new Doubtful(
                        "The consumer has processed an event with this ID, but perhaps another producer's.");
            }
            key = new Key(consumer, InboxKeyNames.scoped(event));
        }
        if (markers.contains(new Marker(BY_TENANT, key))) {
            if (tenant.isEmpty()) {
                return new Doubtful(
                        "The consumer has processed an event with this ID for some tenant. Name the tenant.");
            }
            key = new Key(consumer, InboxKeyNames.ofTenant(key.id(), tenant.get()));
        }
        Instant at = keys.get(key);
        return at == null ? new Absent() : new Processed(at);
    }

    /** Whether producers or tenants may have used any of the ids for different events. */
    boolean hasMarkers() {
        return !markers.isEmpty();
    }

    /** The keys of the events with this id, one for each producer that has used it. They follow the bare key in the index. */
    Set<String> keysPerSource(String id) throws SQLException {
        Set<String> found = new TreeSet<>();
        for (String consumer : firstUses(id).keySet()) {
            if (markers.contains(new Marker(BY_SOURCE, new Key(consumer, id)))) {
                String query = "SELECT event_id FROM " + KEYS + " WHERE consumer = ? AND event_id > ? ORDER BY event_id"
                        + lookup.sql().syntax().limit(MAX_SOURCES);
                lookup.sql().strings(query, consumer, id).stream()
                        .filter(key -> key.startsWith(id + '@'))
                        .forEach(found::add);
            } else {
                found.add(id);
            }
        }
        return found;
    }

    /** When each consumer stored the first key of any event with this id. */
    Map<String, Instant> firstUses(String id) {
        Map<String, Instant> uses = new TreeMap<>();
        for (String consumer : candidates) {
            Optional.ofNullable(keys.get(new Key(consumer, id))).ifPresent(at -> uses.put(consumer, at));
        }
        return uses;
    }
}
