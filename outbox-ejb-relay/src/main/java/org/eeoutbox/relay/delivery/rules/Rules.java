package org.eeoutbox.relay.delivery.rules;

import static org.eeoutbox.relay.delivery.rules.NextAction.Type.ACK;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.NACK;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.PARK;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.POSTPONE;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.QUARANTINE;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.RELEASE;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.REPEAT;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.RETRY;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.RETRY_FOR_EVER;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.SKIP;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.WAIT;
import static org.eeoutbox.relay.delivery.rules.NextAction.Type.WAIT_FOR_STORE;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import org.eeoutbox.internal.payload.MessageTooLargeException;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.engine.Backoff;

/**
 * The table that turns a call's verdict into an action, such as ack, retry, park or quarantine. It covers retries in memory and
 * in the database alike. A pure function, apart from the jitter.
 *
 * @param policy the consumer's retry policy
 * @param jitter supplies numbers from 0 to 1
 */
public record Rules(EventOrigin source, OnFailure onFailure, RetryPolicy policy, DoubleSupplier jitter) {

    private static final int CONFLICT_REPEATS = 5;

    /** How often an event waits for its aggregate's parked events before it is parked too. The waits double, and total about a second. */
    private static final int MAX_QUEUE_WAITS = 8;

    private static final Duration FIRST_QUEUE_WAIT = Duration.ofMillis(4);

    /** Later events wait for a retry that may never end, so its delay stays short. */
    private static final Duration ENDLESS_DELAY = Duration.ofSeconds(30);

    /** The wait of a row whose tenant's database is down, while its own store is up. */
    private static final Duration OTHER_STORE = Duration.ofSeconds(2);

    private static final Comparator<NextAction> BY_DELAY = Comparator.comparing(NextAction::delay);

    /**
     * What follows for an event, from the actions of the consumers that are not done with it. It carries the failure that operators see.
     *
     * <p>A message stays unacked until its next consumer is due, and is skipped or nacked only when all have run out of attempts. A row
     * has one count of attempts and one due time. So it is quarantined if any consumer has run out, and otherwise waits for the longest delay.
     *
     * @param inOwnStore whether a row's calls depend on its own store, in which case their outage pauses the whole channel
     */
    public static NextAction combine(EventOrigin source, List<NextAction> actions, boolean inOwnStore) {
        List<NextAction> failed = actions.stream()
                .filter(each -> each.failure().isPresent())
                .map(each -> each.is(WAIT_FOR_STORE) && !inOwnStore ? waitForOtherStore(each) : each)
                .toList();
        if (failed.isEmpty()) {
            return Collections.min(actions, BY_DELAY);
        }
        NextAction reported = Collections.min(
                failed,
                Comparator.comparing(each -> each.failure().orElseThrow().kind()));
        if (source == EventOrigin.BROKER) {
            Optional<NextAction> next =
                    actions.stream().filter(each -> !each.givesUp()).min(BY_DELAY);
            return next.isEmpty() ? reported : reported.with(RETRY, next.get().delay());
        }
        if (failed.stream().anyMatch(each -> each.is(WAIT_FOR_STORE))) {
            return reported.with(WAIT_FOR_STORE, reported.delay());
        }
        if (failed.stream().anyMatch(NextAction::givesUp)) {
            return reported.with(QUARANTINE, Duration.ZERO);
        }
        boolean waits = failed.stream().allMatch(each -> each.is(WAIT));
        return reported.with(
                waits ? WAIT : RETRY, Collections.max(failed, BY_DELAY).delay());
    }

    private static NextAction waitForOtherStore(NextAction outage) {
        Failure failure = outage.failure().orElseThrow();
        return new NextAction(
                WAIT,
                OTHER_STORE,
                outage.attempts(),
                Optional.of(new Failure(CallVerdict.Kind.WAIT, failure.where(), failure.cause(), OTHER_STORE)),
                outage.consumer());
    }

    Rules withoutParking() {
        return onFailure == OnFailure.PARK ? new Rules(source, OnFailure.RETRY, policy, jitter) : this;
    }

    /** Chooses the action that follows a verdict. This includes whether the event is parked. */
    NextAction decide(CallVerdict verdict, AttemptCounts counts) {
        return switch (verdict) {
            case CallVerdict.Done _ -> plain(ACK, counts);
            case CallVerdict.Abandoned _ -> plain(RELEASE, counts);
            case Failure failure -> afterFailure(failure, counts);
            case CallVerdict.Conflict(Failure otherwise) ->
                counts.repeats() < CONFLICT_REPEATS ? plain(REPEAT, counts) : afterFailure(otherwise, counts);
            case CallVerdict.LostConnection(Failure otherwise) ->
                counts.repeats() == 0 ? plain(REPEAT, counts) : afterFailure(otherwise, counts);
            case CallVerdict.NotCalled reason ->
                switch (reason) {
                    case QUEUE_DRAINS ->
                        counts.queueWaits() < MAX_QUEUE_WAITS
                                ? postpone(FIRST_QUEUE_WAIT.multipliedBy(1L << counts.queueWaits()), counts)
                                : plain(PARK, counts);
                    case QUEUE_IS_BLOCKED, DIVERTED -> plain(PARK, counts);
                    case PAUSED -> parks() ? plain(PARK, counts) : postpone(Duration.ofSeconds(1), counts);
                    case STILL_CALLED, HELD_BACK -> postpone(Duration.ofSeconds(1), counts);
                    case STORE_FOUND, DEFERRED -> postpone(Duration.ZERO, counts);
                };
        };
    }

    private NextAction afterFailure(Failure failure, AttemptCounts counts) {
        if (parks() && failure.kind() != CallVerdict.Kind.OUTAGE) {
            return free(PARK, Duration.ZERO, failure, counts);
        }
        if (failure.cause() instanceof MessageTooLargeException) {
            // A node with a larger heap can process the message, so it is neither skipped nor nacked.
            return new Rules(source, OnFailure.RETRY, policy, jitter).useAttempt(failure, counts);
        }
        return switch (failure.kind()) {
            case OUTAGE -> waitForStore(failure, counts);
            // A row that waited for the store would stop its channel, and so the other tenants.
            case TENANT_UNAVAILABLE ->
                source == EventOrigin.BROKER
                        ? waitForStore(failure, counts)
                        : free(WAIT, failure.delay(), failure, counts);
            case WAIT, CIRCUIT_OPEN, FIRST_CALL -> free(WAIT, failure.delay(), failure, counts);
            // A row is safe in quarantine. A message could be skipped or nacked, and so be lost for its tenant.
            case NO_TENANT ->
                source == EventOrigin.BROKER ? waitForStore(failure, counts) : useAttempt(failure, counts);
            case FAILED, PERMANENT -> useAttempt(failure, counts);
        };
    }

    private NextAction useAttempt(Failure failure, AttemptCounts counts) {
        boolean permanent = failure.kind() == CallVerdict.Kind.PERMANENT;
        int attempts = counts.attempts() + 1;
        NextAction.Type type = permanent || attempts >= policy.attempts().maxAttempts() ? afterLastAttempt() : RETRY;
        boolean capped = afterLastAttempt() == RETRY_FOR_EVER && !policy.ownDelays();
        Duration delay = type == RETRY || type == RETRY_FOR_EVER
                ? backOff(permanent ? Integer.MAX_VALUE : attempts, capped)
                : Duration.ZERO;
        return new NextAction(type, delay, attempts, Optional.of(failure));
    }

    private NextAction.Type afterLastAttempt() {
        if (source != EventOrigin.BROKER) {
            return QUARANTINE;
        }
        return switch (onFailure) {
            case SKIP -> SKIP;
            case NACK -> NACK;
            case RETRY, PARK -> RETRY_FOR_EVER;
        };
    }

    /** Whether an ordinary failure of the next call would quarantine, skip or nack the event. */
    boolean isLastAttempt(AttemptCounts counts) {
        return !parks()
                && afterLastAttempt() != RETRY_FOR_EVER
                && counts.attempts() + 1 >= policy.attempts().maxAttempts();
    }

    private boolean parks() {
        return onFailure == OnFailure.PARK && source != EventOrigin.PARKED_COPY;
    }

    private NextAction waitForStore(Failure failure, AttemptCounts counts) {
        return free(WAIT_FOR_STORE, backOff(counts.failures() + 1, /* capped= */ true), failure, counts);
    }

    private Duration backOff(int failures, boolean capped) {
        long longest = policy.attempts().maxDelay().toNanos();
        Backoff backoff = new Backoff(
                policy.attempts().minDelay().toNanos(),
                capped ? Math.min(longest, ENDLESS_DELAY.toNanos()) : longest,
                jitter);
        return Duration.ofNanos(backoff.after(failures));
    }

    /** The action for a failure that uses no attempt. */
    private static NextAction free(NextAction.Type type, Duration delay, Failure failure, AttemptCounts counts) {
        return new NextAction(type, delay, counts.attempts(), Optional.of(failure));
    }

    private static NextAction postpone(Duration delay, AttemptCounts counts) {
        return new NextAction(POSTPONE, delay, counts.attempts(), Optional.empty());
    }

    private static NextAction plain(NextAction.Type type, AttemptCounts counts) {
        return new NextAction(type, Duration.ZERO, counts.attempts(), Optional.empty());
    }
}
