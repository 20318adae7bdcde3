package org.eeoutbox.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.spi.Tenants;

/** Chooses a page's store, and gives its templates what they need to show and keep that choice. */
record StoreChoice(Backend backend, HtmlResponse html) {

    /** The pages that need no event or aggregate, and so exist in every store. */
    private static final Set<ConsoleRoute> LISTS =
            Set.of(Query.QUARANTINE, Query.EVENTS, Query.SCHEDULED, Query.CONSUMERS, Query.AUDIT);

    /** Reaches no database, so that the page of an unavailable store still leads to the others. */
    Backend choose(ConsoleRoute route, Parameters in) {
        html.put("tenants", backend.tenants || in.optional("tenant").isPresent());
        List<String> names = backend.tenants ? backend.operations.stores() : List.of();
        html.put("manyStores", names.size() > 1);
        html.put("switchTo", LISTS.contains(route) ? route.path() : "");
        offer(names, Tenants.DEFAULT_STORE);
        Optional<String> store = backend.storeFor(in);
        Backend chosen = backend.in(store);
        store.ifPresent(name -> {
            String parameter = new Parameters(Map.of("store", name)).query();
            html.put("chosenStore", name);
            html.put("storeQuery", "?" + parameter);
            html.put("storeAnd", parameter + "&");
            offer(names, name);
        });
        return chosen;
    }

    private void offer(List<String> names, String shown) {
        html.put("shownStore", shown);
        html.put(
                "storeOptions",
                names.stream().map(name -> new Option(name, name.equals(shown))).toList());
    }

    record Option(String name, boolean selected) {}
}
