package org.eeoutbox.relay.delivery;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TenantException;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one message from a broker, which stays unacked meanwhile. Each consumer has its own count and due time. The
 * message is skipped or nacked only when every consumer has succeeded or run out of attempts. Not thread-safe.
 */
final class InPlaceRetries {

    /**
     * A consumer's failures so far.
     *
     * @param attempts only the failures that were the event's fault
     */
    record Tally(Setback last, int failures, int attempts, long dueAt) {

        /** Never while its tenant is the problem, so that the message is neither skipped nor nacked. */
        boolean isExhausted() {
            return last.kind() == Setback.Kind.PERMANENT
                    || (kindOf(last) == Setback.Kind.ATTEMPT
                            && attempts >= last.policy().attempts().maxAttempts());
        }
    }

    private final OnFailure onFailure;
    private final DoubleSupplier random;
    private final Map<String, Tally> tallies = new LinkedHashMap<>();

    InPlaceRetries(OnFailure onFailure, DoubleSupplier random) {
        this.onFailure = onFailure;
        this.random = random;
    }

    /** The consumers that must not be called now. */
    Set<String> notDue(long now) {
        return tallies.isEmpty()
                ? Set.of()
                : tallies.values().stream()
                        .filter(tally -> isOver(tally) || tally.dueAt() - now > 0)
                        .map(tally -> tally.last().consumer())
                        .collect(Collectors.toSet());
    }

    /** Notes a run, in which every other consumer has succeeded, and returns the new tallies of those that have failed. */
    List<Tally> record(Set<String> notCalled, List<Setback> setbacks, long now) {
        List<Tally> failed = setbacks.stream()
                .map(setback -> next(tallies.get(setback.consumer()), setback, now))
                .toList();
        tallies.keySet().retainAll(notCalled);
        failed.forEach(tally -> tallies.put(tally.last().consumer(), tally));
        return failed;
    }

    private Tally next(@Nullable Tally before, Setback setback, long now) {
        Setback.Kind kind = kindOf(setback);
        boolean counts = kind == Setback.Kind.ATTEMPT || kind == Setback.Kind.PERMANENT;
        int failures = before == null ? 1 : before.failures() + 1;
        int attempts = (before == null ? 0 : before.attempts()) + (counts ? 1 : 0);
        RetryDelays delays = new RetryDelays(setback.policy(), onFailure, random);
        long delay =
                switch (kind) {
                    case OUTAGE -> delays.afterOutage(failures);
                    case PERMANENT -> delays.afterAttempt(Integer.MAX_VALUE);
                    case ATTEMPT -> delays.afterAttempt(attempts);
                    case WAIT -> setback.delay().toNanos();
                };
        return new Tally(setback, failures, attempts, now + delay);
    }

    private static Setback.Kind kindOf(Setback setback) {
        return TenantException.isIn(setback.cause()) ? Setback.Kind.OUTAGE : setback.kind();
    }

    Optional<Tally> firstWait() {
        return tallies.values().stream()
                .filter(tally -> tally.last().kind() == Setback.Kind.WAIT)
                .findFirst();
    }

    boolean isEmpty() {
        return tallies.isEmpty();
    }

    /** Whether a consumer gets no further call. Without a skip or a nack, retries never end. */
    boolean isOver(Tally tally) {
        return tally.isExhausted() && (onFailure == OnFailure.SKIP || onFailure == OnFailure.NACK);
    }

    /** The first consumer's tally, if the message is now to be skipped or nacked. */
    Optional<Tally> givenUp() {
        return tallies.values().stream().allMatch(this::isOver)
                ? tallies.values().stream().findFirst()
                : Optional.empty();
    }

    /** Nanoseconds until the next consumer is due. */
    long untilDue(long now) {
        return tallies.values().stream()
                .filter(tally -> !isOver(tally))
                .mapToLong(tally -> Math.max(0, tally.dueAt() - now))
                .min()
                .orElse(0);
    }
}
