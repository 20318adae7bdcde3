package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.audit.AuditLog;
import org.eeoutbox.jpa.operations.tables.EventIds;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Scans;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.operations.tables.TenantRows;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.SearchResult;

/** Looks up a text that may be the id of an aggregate of any type, or of an event. */
public final class IdSearch {

    private static final int MAX_TYPES = 1_000;

    private final EventLookup lookup;
    private final Optional<String> tenant;

    private IdSearch(EventLookup lookup, Optional<String> tenant) {
        this.lookup = lookup;
        this.tenant = tenant;
    }

    public static SearchResult run(Operator operator, String text, Optional<String> tenant) {
        Optional<String> valid = tenant.or(operator::impliedTenant).map(TenantRows::validName);
        return EventLookup.run(operator, "search for an ID", lookup -> new IdSearch(lookup, valid).find(text));
    }

    private SearchResult find(String text) throws SQLException {
        // Blanks usually come from pasting, and letters' case from a tool that prints UUIDs, but an id may have either.
        String stripped = text.strip();
        String canonical = EventIds.parse(stripped).map(UUID::toString).orElse(stripped);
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
        for (StateTable table : StateTable.values()) {
            for (Fragment condition : where(table, id.stored())) {
                Fragment query = Fragment.of("SELECT e.aggregatetype, MAX(" + TenantRows.HAS_TENANT
                                + ") AS has_tenant FROM " + table.tableName() + " e")
                        .where(condition)
                        .append(" GROUP BY e.aggregatetype");
                Sql.Mapper<AggregateRef> mapper = row -> ref(
                        row.getString("aggregatetype"),
                        row.getInt("has_tenant") == 1 ? QualifiedId.parse(id.stored()) : id);
                lookup.list(table.tableName(), mapper, query).forEach(found -> byType.putIfAbsent(found.type(), found));
            }
        }
        // Of a discarded event, nothing else remains.
        Fragment audited = Fragment.of(
                        "SELECT DISTINCT aggregatetype FROM " + AuditLog.TABLE
                                + " WHERE aggregateid = ? AND event_id IS NOT NULL",
                        id.stored())
                .and(new AuditLog(lookup.session()).isDone());
        lookup.list(AuditLog.TABLE, row -> row.getString("aggregatetype"), audited)
                .forEach(type -> byType.putIfAbsent(type, ref(type, id)));
        return byType.values();
    }

    private static AggregateRef ref(String type, QualifiedId id) {
        return new AggregateRef(type, id.plain(), id.tenant());
    }

    /** The indexes of waiting and quarantined events have channel and type before the id, so those are listed first. */
    private List<Fragment> where(StateTable table, String storedId) throws SQLException {
        if (!table.hasFailures()) {
            return List.of(Fragment.of("e.aggregateid = ?", storedId));
        }
        List<Fragment> each = new ArrayList<>();
        for (String channel : lookup.channels(table)) {
            List<String> types = Scans.distinct(
                    lookup.sql(), table.tableName(), List.of("channel", "aggregatetype"), List.of(channel), MAX_TYPES);
            if (!types.isEmpty()) {
                each.add(Fragment.of("e.channel = ? AND e.aggregateid = ?", channel, storedId)
                        .and(Fragment.in("e.aggregatetype", types)));
            }
        }
        return Collections.unmodifiableList(each);
    }
}
