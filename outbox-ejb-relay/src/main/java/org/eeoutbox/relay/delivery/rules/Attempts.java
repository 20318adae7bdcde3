package org.eeoutbox.relay.delivery.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.relay.consumer.Attempt;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.RetryPolicies;

/** Applies the {@link Rules} to one event, and keeps each consumer's count. Thread-safe. */
public final class Attempts {

    private final Source source;
    private final OnFailure onFailure;
    private final RetryPolicies policies;
    private final Tally initial;
    private final Map<String, Tally> tallies = new HashMap<>();

    /** {@code used} is the number of attempts that the event's row has stored, and 0 for a broker's message. */
    public Attempts(Source source, OnFailure onFailure, RetryPolicies policies, int used) {
        this.source = source;
        this.onFailure = onFailure;
        this.policies = policies;
        this.initial = new Tally(used, 0, 0, 0);
    }

    /** What the consumer is told about its next call. */
    public synchronized Attempt next(String consumer, Optional<UUID> request) {
        Tally tally = tallies.getOrDefault(consumer, initial);
        return new Attempt(tally.attempts() + 1, rules(consumer, onFailure).isLastAttempt(tally), request);
    }

    /** Counts a verdict, and returns what follows from it. */
    public Action after(String consumer, Verdict verdict) {
        return decide(consumer, verdict, onFailure);
    }

    /** The same for a failure after which the event cannot be parked, such as a failure to park it. */
    public Action withoutParking(String consumer, Verdict verdict) {
        return decide(consumer, verdict, onFailure == OnFailure.PARK ? OnFailure.RETRY : onFailure);
    }

    private synchronized Action decide(String consumer, Verdict verdict, OnFailure setting) {
        Tally tally = tallies.getOrDefault(consumer, initial);
        Action action = rules(consumer, setting).decide(verdict, tally);
        if (!action.is(Action.Type.ACK) && !action.is(Action.Type.RELEASE)) {
            tallies.put(consumer, tally.after(verdict, action));
        }
        return action;
    }

    private Rules rules(String consumer, OnFailure setting) {
        return new Rules(source, setting, policies.of(consumer), Math::random);
    }
}
