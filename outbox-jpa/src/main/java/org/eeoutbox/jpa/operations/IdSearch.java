package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.SearchResult;
import org.eeoutbox.spi.Utf8;
import org.jspecify.annotations.NullMarked;

/** Looks up a text that may be the id of an aggregate of any type, or of an event. */
@NullMarked
record IdSearch(Lookup lookup, Optional<String> tenant) {

    private static final int MAX_TYPES = 1_000;

    SearchResult find(String text) throws SQLException {
        // Blanks usually come from pasting, and letters' case from a tool that prints UUIDs, but an id may have either.
        String stripped = text.strip();
        String canonical = EventFacts.uuid(stripped).map(UUID::toString).orElse(stripped);
        for (String id : new LinkedHashSet<>(List.of(canonical, stripped, text))) {
            if (isStorable(id)) {
                SearchResult result = findExactly(id);
                if (!result.aggregates().isEmpty() || !result.events().isEmpty()) {
                    return result;
                }
            }
        }
        return new Views.Matches(List.of(), List.of(), lookup.notes());
    }

    private static boolean isStorable(String id) {
        return !id.isBlank() && id.length() <= ReceivedEvent.MAX_ID && id.indexOf('\0') < 0 && Utf8.canEncode(id);
    }

    private SearchResult findExactly(String id) throws SQLException {
        List<EventView> events = new EventSearch(lookup).views(id, tenant);
        // With a tenant, the text may be the stored id as well as the plain one.
        List<String> plainIds =
                Stream.of(id, QualifiedId.parse(id, tenant).plain()).distinct().toList();
        List<AggregateRef> aggregates = new ArrayList<>();
        for (String plain : plainIds) {
            aggregates.addAll(withRows(new QualifiedId(tenant, plain)));
        }
        if (aggregates.isEmpty() && events.isEmpty()) {
            for (String plain : plainIds) {
                new SequenceSearch(lookup)
                        .types(new QualifiedId(tenant, plain).stored()).stream()
                                .distinct()
                                .sorted()
                                .forEach(type -> aggregates.add(new AggregateRef(type, plain, tenant)));
            }
        }
        return new Views.Matches(List.copyOf(aggregates), List.copyOf(events), lookup.notes());
    }

    private Collection<AggregateRef> withRows(QualifiedId id) throws SQLException {
        Map<String, AggregateRef> byType = new TreeMap<>();
        for (Place place : Place.values()) {
            for (Conditions conditions : where(place, id.stored())) {
                String query = "SELECT e.aggregatetype, MAX(" + TenantRows.HAS_TENANT + ") FROM " + place.table() + " e"
                        + conditions.where() + " GROUP BY e.aggregatetype";
                for (AggregateRef found : lookup.list(
                        place.table(),
                        row -> ref(row.getString(1), row.getInt(2) == 1 ? QualifiedId.parse(id.stored()) : id),
                        query,
                        conditions.parameters())) {
                    byType.putIfAbsent(found.type(), found);
                }
            }
        }
        // Of a discarded event, nothing else remains.
        lookup.list(
                        SeenAction.TABLE,
                        row -> row.getString(1),
                        "SELECT DISTINCT aggregatetype FROM " + SeenAction.TABLE + " WHERE aggregateid = ?"
                                + " AND event_id IS NOT NULL AND detail NOT LIKE '" + Decision.NOTHING_DONE + "%'",
                        id.stored())
                .forEach(type -> byType.putIfAbsent(type, ref(type, id)));
        return byType.values();
    }

    private static AggregateRef ref(String type, QualifiedId id) {
        return new AggregateRef(type, id.plain(), id.tenant());
    }

    /** The indexes of waiting and quarantined events have channel and type before the id, so those are listed first. */
    private List<Conditions> where(Place place, String storedId) throws SQLException {
        if (place == Place.PENDING || place == Place.PUBLISHED) {
            return List.of(new Conditions().and("e.aggregateid = ?", storedId));
        }
        List<Conditions> each = new ArrayList<>();
        for (String channel : lookup.channels(place)) {
            List<String> types = Scans.distinct(
                    lookup.sql(), place.table(), List.of("channel", "aggregatetype"), List.of(channel), MAX_TYPES);
            if (!types.isEmpty()) {
                each.add(new Conditions()
                        .and("e.channel = ? AND e.aggregateid = ?", channel, storedId)
                        .and(Lookup.in("e.aggregatetype", types), types.toArray()));
            }
        }
        return each;
    }
}
