package org.eeoutbox.relay.delivery.call;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.engine.FailureText;

/** Counts how often a method has failed on one event with the same classes of exceptions, so that the log need not repeat itself. Thread-safe. */
final class FailureCounts {

    /** All counts are cleared when this many events are known, since finished events are never removed singly. */
    private static final int MAX_EVENTS = 1_000;

    private final Map<List<String>, Integer> counts = new ConcurrentHashMap<>();

    /** Returns the count including this failure. Events without an id cannot be told apart, so theirs is always 1. */
    int add(Call call, Throwable cause) {
        if (counts.size() >= MAX_EVENTS) {
            counts.clear();
        }
        return call.event()
                .metadata()
                .attribute("id")
                .map(id -> counts.merge(List.of(id, call.method(), FailureText.classes(cause)), 1, Integer::sum))
                .orElse(1);
    }
}
