package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.operations.audit.AuditLog;
import org.eeoutbox.jpa.operations.audit.AuditRecord;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.EventIds;
import org.eeoutbox.jpa.operations.tables.LinkedRow;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Paging;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.Page;

/** Finds the aggregates that have an event, a received event or a parked copy with some id. */
public final class EventSearch {

    private static final int MAX_ROWS = 100;

    /** A copy is moved to the history when the call that stored its key has ended. */
    private static final Duration SETTLEMENT = Duration.ofMinutes(5);

    private final EventLookup lookup;

    EventSearch(EventLookup lookup) {
        this.lookup = lookup;
    }

    /** A page of the audit log; if an event is given, of its entries and those of its copies. */
    public static Page<AuditEntry> audit(
            Operator operator, Optional<UUID> event, Paging paging, Optional<String> from) {
        return EventLookup.run(operator, "read the audit log", lookup -> {
            Fragment about = Fragment.EMPTY;
            if (event.isPresent()) {
                about = Fragment.in("event_id", new EventSearch(lookup).withCopies(event.get()))
                        .and("at >= ?", EventIds.earliest(event.get()));
            }
            return new AuditLog(lookup.session()).page(about, paging, from);
        });
    }

    /** The consumers whose inbox shows that they have processed an event. */
    public static List<String> processedBy(Operator operator, UUID id) {
        ReceivedEvent event = ReceivedEvent.of(id.toString());
        return EventLookup.run(operator, "read the inbox for event " + id, lookup -> {
            InboxEvidence inbox = new InboxEvidence(lookup, operator.impliedTenant(), List.of(event));
            return inbox.firstUses(event.id()).keySet().stream()
                    .filter(consumer -> inbox.of(consumer, event) instanceof InboxEvidence.Processed)
                    .toList();
        });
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
        return Collections.unmodifiableList(views);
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
    private Set<UUID> withCopies(UUID event) throws SQLException {
        String id = event.toString();
        Set<AggregateRef> aggregates = aggregates(id);
        if (aggregates.isEmpty() && hasUnlinkedActions(event)) {
            aggregates.addAll(deliveredCopies(id, EventIds.earliest(event), Optional.empty()));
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
        Fragment condition = Fragment.of(
                        "at >= ? AND event_id IS NOT NULL AND " + Copies.MAY_BE_COPY, EventIds.earliest(event))
                .and("origin_id IS NULL");
        return !lookup.audit(condition, 1).isEmpty();
    }

    /** Asks every table that can answer without a scan of the history. */
    private Set<AggregateRef> aggregates(String id) throws SQLException {
        Set<AggregateRef> found = new LinkedHashSet<>();
        UUID uuid = EventIds.parse(id).orElse(null);
        if (uuid != null) {
            for (StateTable table : StateTable.values()) {
                Fragment condition = Fragment.of("e.id = ?", uuid);
                if (table == StateTable.PUBLISHED) {
                    condition = condition.and("e.published_at >= ?", EventIds.earliest(uuid));
                }
                found.addAll(read(table, condition));
            }
            if (!found.isEmpty()) {
                return found;
            }
        }
        for (StateTable table : StateTable.LIVE) {
            List<String> channels =
                    lookup.channels(table).stream().filter(Copies::isCopy).toList();
            if (!channels.isEmpty()) {
                found.addAll(read(
                        table,
                        Fragment.in("e.channel", channels)
                                .and(Copies.MAY_BE_COPY)
                                .and(Copies.of(id))));
            }
        }
        found.addAll(audited(Fragment.of("origin_id = ?", id)));
        if (uuid != null && found.isEmpty()) {
            found.addAll(audited(Fragment.of("event_id = ? AND at >= ?", uuid, EventIds.earliest(uuid))));
        }
        return found;
    }

    /** No index has the original's id, so this reads all history of the period. */
    private List<AggregateRef> deliveredCopies(String id, Instant from, Optional<Instant> until) throws SQLException {
        if (lookup.registeredChannels().stream().noneMatch(Copies::isCopy)) {
            return List.of();
        }
        Fragment condition = Fragment.of("e.published_at >= ?", from)
                .and(Copies.MAY_BE_COPY)
                .and(Copies.of(id))
                .andIfPresent("e.published_at <= ?", until);
        return read(StateTable.PUBLISHED, condition);
    }

    private List<AggregateRef> read(StateTable table, Fragment condition) throws SQLException {
        return lookup.events(table, condition, MAX_ROWS).stream()
                .map(LinkedRow::aggregate)
                .toList();
    }

    private List<AggregateRef> audited(Fragment condition) throws SQLException {
        return lookup.audit(condition, MAX_ROWS).stream()
                .filter(AuditRecord::done)
                .flatMap(action -> action.entry().aggregate().stream())
                .map(key -> AggregateRef.of(key.type(), key.id()))
                .toList();
    }
}
