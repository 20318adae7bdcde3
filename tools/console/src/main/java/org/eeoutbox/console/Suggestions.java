package org.eeoutbox.console;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.OutboxOperations;

/** The values that a list's filters suggest. */
final class Suggestions {

    /** No index has the types or the error kinds, so they come from one page of events. */
    private static final int SAMPLE = 200;

    private final Map<String, Set<String>> values = new TreeMap<>();

    private Suggestions() {}

    /** By the filter's name. The sample ignores the request's filters, so that it helps to correct them. */
    static Map<String, Set<String>> of(OutboxOperations operations, EventCriteria all, Optional<Dashboard> dashboard) {
        Suggestions found = new Suggestions();
        for (EventInfo event : operations.find(all, SAMPLE, Optional.empty()).events()) {
            found.add("aggregateType", event.aggregate().type());
            found.add("type", event.type());
            event.tenant().ifPresent(tenant -> found.add("tenant", tenant));
            event.failure()
                    .filter(failure -> event.hasFailed())
                    .ifPresent(failure -> found.add("errorKind", failure.kind()));
        }
        dashboard.stream().flatMap(known -> known.groups().stream()).forEach(group -> {
            found.add("channel", group.channel());
            group.rows().forEach(row -> found.add("consumer", row.consumer()));
        });
        return found.values;
    }

    private void add(String filter, String value) {
        values.computeIfAbsent(filter, name -> new TreeSet<>()).add(value);
    }
}
