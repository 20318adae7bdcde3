package org.eeoutbox.console;

import static java.util.Comparator.comparingLong;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.eeoutbox.console.Actions.Progress;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;

/**
 * The rows that an operator has selected in a list.
 *
 * @param events those that have been quarantined since before {@code until}, so that a reload spares one that has failed again
 */
record Selection(int size, List<EventInfo> events) {

    /** The only parameter that a request may repeat. */
    static final String FIELD = "ids";

    static Selection of(OutboxOperations operations, Parameters in) {
        List<UUID> ids = in.ids();
        Instant until = in.time("until").orElse(Instant.MAX);
        return new Selection(
                ids.size(),
                ids.stream()
                        .flatMap(id -> operations.show(id).stream())
                        .map(EventDetails::event)
                        .filter(event -> event.state() == EventState.QUARANTINED
                                && event.since().isBefore(until))
                        .sorted(comparingLong(
                                        (EventInfo event) -> event.sequence().orElse(0))
                                .thenComparing(EventInfo::occurredAt))
                        .toList());
    }

    /** Runs an operation on each event, an aggregate's in their order. */
    Progress apply(Function<UUID, Outcome> operation) {
        Map<String, Long> passedOver = new LinkedHashMap<>();
        if (events.size() < size) {
            passedOver.put("not quarantined, or changed since the preview", (long) size - events.size());
        }
        long done = 0;
        for (EventInfo event : events) {
            Outcome outcome = operation.apply(event.id());
            if (outcome.done()) {
                done++;
            } else {
                passedOver.merge(outcome.explanation(), 1L, Long::sum);
            }
        }
        return new Progress(true, size, done, passedOver, List.of(), Optional.empty());
    }
}
