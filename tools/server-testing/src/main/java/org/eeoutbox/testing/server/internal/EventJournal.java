package org.eeoutbox.testing.server.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.internal.relay.CommittedEvents;

/**
 * What this node has seen of a test's events. It keeps the results for any event, since a consumer can finish before the
 * commit is announced. Thread-safe.
 */
final class EventJournal {

    /** What is still to be shown for an event. */
    enum Demand {
        /** Each consumer has a result for it. */
        RESULTS,
        /** It is scheduled, and needs results only once it is due. */
        RESULTS_WHEN_DUE,
        /** The relay is not working on it. The test has learnt its fate already. */
        IDLE
    }

    /** One of the test's events. */
    record WatchedEvent(String id, String channel, String store, Demand demand) {}

    /** The {@linkplain ChannelConsumers#keyOf consumers} that have processed an event, and those that have failed on it. */
    record Results(WatchedEvent event, Set<String> processed, Set<String> failed) {}

    /** Retries that fail in the same way are one failure. */
    private record FailureKey(String event, String consumer, Class<?> exception) {}

    private final Map<String, WatchedEvent> events = new LinkedHashMap<>();
    private final Map<String, Set<String>> processed = new HashMap<>();
    private final Map<String, Set<String>> failed = new HashMap<>();
    private final Map<FailureKey, ConsumerFailure> failures = new LinkedHashMap<>();
    private final Set<FailureKey> reported = new HashSet<>();

    synchronized void committed(CommittedEvents commit) {
        for (CapturedEvents.Captured each : commit.captured().events()) {
            Demand demand = each.delayed() ? Demand.RESULTS_WHEN_DUE : Demand.RESULTS;
            add(new WatchedEvent(each.id().toString(), each.shard().channel(), commit.store(), demand));
        }
    }

    synchronized void add(WatchedEvent event) {
        events.put(event.id(), event);
    }

    synchronized void processed(String event, String consumer) {
        processed.computeIfAbsent(event, any -> new HashSet<>()).add(consumer);
    }

    synchronized void failed(String event, ConsumerFailure failure) {
        String consumer = Parking.channel(failure.channel(), failure.consumer());
        failed.computeIfAbsent(event, any -> new HashSet<>()).add(consumer);
        failures.putIfAbsent(new FailureKey(event, consumer, failure.cause().getClass()), failure);
    }

    /** Returns an immutable copy, in the order of the commits. */
    synchronized List<Results> results() {
        return events.values().stream()
                .map(event -> new Results(
                        event,
                        Set.copyOf(processed.getOrDefault(event.id(), Set.of())),
                        Set.copyOf(failed.getOrDefault(event.id(), Set.of()))))
                .toList();
    }

    /** Returns the failures on the test's events that no earlier call has returned. */
    synchronized List<ConsumerFailure> takeFailures() {
        List<ConsumerFailure> taken = new ArrayList<>();
        failures.forEach((key, failure) -> {
            if (events.containsKey(key.event()) && reported.add(key)) {
                taken.add(failure);
            }
        });
        return taken;
    }
}
