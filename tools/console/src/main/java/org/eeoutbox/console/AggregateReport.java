package org.eeoutbox.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.EventView;

/** An {@link AggregateView}, and a summary that accounts for each of its events. */
record AggregateReport(
        AggregateRef aggregate,
        List<Summary> summary,
        List<EventView> events,
        boolean truncated,
        List<AuditEntry> actions,
        List<AggregateView.Progress> progress,
        List<String> notes) {

    /**
     * Counts by state.
     *
     * @param consumer empty for the events that have no known consumer, which are counted by their own state
     * @param reprocessing the operators' requests to process an event again
     */
    record Summary(Optional<String> consumer, Map<String, Integer> states, Map<String, Integer> reprocessing) {

        Summary(Optional<String> consumer) {
            this(consumer, new TreeMap<>(), new TreeMap<>());
        }
    }

    static AggregateReport of(AggregateView view) {
        return new AggregateReport(
                view.aggregate(),
                summarize(view.events()),
                view.events(),
                view.truncated(),
                view.actions(),
                view.progress(),
                view.notes());
    }

    private static List<Summary> summarize(List<EventView> events) {
        Map<String, Summary> byConsumer = new TreeMap<>();
        Summary others = new Summary(Optional.empty());
        for (EventView event : events) {
            if (event.consumers().isEmpty()) {
                count(others.states(), event.state());
            }
            for (ConsumerView consumer : event.consumers()) {
                Summary summary = byConsumer.computeIfAbsent(consumer.name(), name -> new Summary(Optional.of(name)));
                count(summary.states(), consumer.state());
                consumer.reprocessing().ifPresent(request -> count(summary.reprocessing(), request.state()));
            }
        }
        List<Summary> all = new ArrayList<>(byConsumer.values());
        if (!others.states().isEmpty()) {
            all.add(others);
        }
        return all;
    }

    private static void count(Map<String, Integer> counts, Enum<?> state) {
        counts.merge(Templates.format(state), 1, Integer::sum);
    }
}
