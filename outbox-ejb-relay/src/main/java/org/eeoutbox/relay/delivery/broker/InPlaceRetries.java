package org.eeoutbox.relay.delivery.broker;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eeoutbox.relay.delivery.rules.Action;

/**
 * When each consumer of a broker's message is called again. The message stays unacked meanwhile, and is skipped or nacked only when
 * every consumer has succeeded or run out of attempts. Not thread-safe.
 */
final class InPlaceRetries {

    private record Pending(Action action, long dueAt) {}

    private final Map<String, Pending> pending = new LinkedHashMap<>();

    /** The consumers that must not be called now. */
    Set<String> notDue(long now) {
        return pending.isEmpty()
                ? Set.of()
                : pending.entrySet().stream()
                        .filter(each -> each.getValue().action().givesUp()
                                || each.getValue().dueAt() - now > 0)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
    }

    /** Notes a run. A consumer that was not left out and has no action is done. */
    void record(Set<String> leftOut, Map<String, Action> actions, long now) {
        pending.keySet().retainAll(leftOut);
        actions.forEach((consumer, action) ->
                pending.put(consumer, new Pending(action, now + action.delay().toNanos())));
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Whether a consumer has failed, as opposed to all being merely postponed. */
    boolean hasFailure() {
        return pending.values().stream()
                .anyMatch(each -> each.action().failure().isPresent());
    }

    /** The first consumer's action, if the message is now to be skipped or nacked. */
    Optional<Action> givenUp() {
        return pending.values().stream().allMatch(each -> each.action().givesUp())
                ? pending.values().stream().findFirst().map(Pending::action)
                : Optional.empty();
    }

    /** The first consumer that has asked for a wait. */
    Optional<Map.Entry<String, Action>> firstWait() {
        return pending.entrySet().stream()
                .map(each -> Map.entry(each.getKey(), each.getValue().action()))
                .filter(each -> each.getValue().is(Action.Type.WAIT))
                .findFirst();
    }

    /** Nanoseconds until the next consumer is due. */
    long untilDue(long now) {
        return pending.values().stream()
                .filter(each -> !each.action().givesUp())
                .mapToLong(each -> Math.max(0, each.dueAt() - now))
                .min()
                .orElse(0);
    }
}
