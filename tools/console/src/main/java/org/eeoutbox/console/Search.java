package org.eeoutbox.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.SearchResult;

/**
 * What the search box has found in one store. Any text is a valid search.
 *
 * @param stalled whether this node's consumers are stalled at an event with that ID, which the tables may not have
 */
record Search(List<AggregateRef> aggregates, List<EventView> events, List<String> notes, boolean stalled) {

    Search(List<AggregateRef> aggregates, List<EventView> events, List<String> notes) {
        this(aggregates, events, notes, /* stalled= */ false);
    }

    static Search run(Backend store, Parameters in) {
        String text = in.optional("id").orElse("");
        Optional<String> tenant = in.optional("tenant");
        SearchResult found = store.inspection.search(
                text.isBlank() ? text : in.uuid().map(UUID::toString).orElse(text), tenant);
        boolean stalled = store.relay.stalledConsumers().stream()
                .anyMatch(stall -> stall.eventId().equals(Optional.of(text)));
        Search exact = new Search(found.aggregates(), found.events(), found.notes(), stalled);
        if (!exact.isEmpty() || text.isBlank()) {
            return exact;
        }
        // An aggregate's ID may look like an event's without being written like one, or follow its type: "order 42".
        String[] words = text.strip().split("\\s+", 2);
        List<AggregateRef> aggregates = words.length == 2
                ? Finder.ofType(words[0], store.inspection.search(words[1], tenant))
                : in.uuid().isPresent() ? store.inspection.search(text, tenant).aggregates() : List.of();
        return new Search(aggregates, List.of(), found.notes());
    }

    /** Sends a search for {@code acme/42} to that tenant's store, unless the request chooses a store or a tenant. */
    static Parameters inTenantsStore(Backend backend, Parameters in) {
        if (!backend.tenants || !in.only("store tenant").values().isEmpty()) {
            return in;
        }
        try {
            return in.optional("id")
                    .flatMap(id -> QualifiedId.parse(id.strip()).tenant())
                    .flatMap(tenant -> backend.storeFor(new Parameters(Map.of("tenant", tenant))))
                    .map(store -> in.with("store", store))
                    .orElse(in);
        } catch (OutboxException noSuchTenant) {
            return in;
        }
    }

    boolean isEmpty() {
        return aggregates.isEmpty() && events.isEmpty() && !stalled;
    }

    Optional<AggregateRef> onlyAggregate() {
        return aggregates.size() == 1 && events.isEmpty() && !stalled
                ? Optional.of(aggregates.get(0))
                : Optional.empty();
    }

    /** Empty also for an event that has no row here, and so no page of its own. */
    Optional<EventInfo> onlyEvent() {
        return events.size() == 1 && aggregates.isEmpty() ? events.get(0).stored() : Optional.empty();
    }
}
