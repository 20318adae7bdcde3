package org.eeoutbox.relay.delivery.local;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.relay.delivery.rules.Action;
import org.eeoutbox.relay.delivery.rules.Verdict;
import org.eeoutbox.relay.delivery.rules.Verdict.Failure;
import org.eeoutbox.relay.engine.ConsumerNack;

/** Turns the actions for a local event or a parked copy into one nack, by which the relay updates the row. */
public final class LocalNacks {

    /** The retry delay when the tenant's database is down but the event's own store is up. */
    private static final Duration OTHER_STORE = Duration.ofSeconds(2);

    private LocalNacks() {}

    /** The failure that operators see if several consumers have failed. Empty if none has. */
    public static Optional<Failure> reported(Collection<Action> actions) {
        return actions.stream().flatMap(action -> action.failure().stream()).min(Comparator.comparing(Failure::kind));
    }

    /**
     * A row has one count of attempts and one due time. So it is quarantined if any consumer has run out of attempts, and otherwise
     * waits for the longest delay.
     *
     * @param inOwnStore whether the calls depend on the row's store, in which case its outage pauses the whole channel
     * @return empty if no consumer has failed
     */
    public static Optional<ConsumerNack> of(Collection<Action> actions, boolean inOwnStore) {
        List<Action> failed = actions.stream()
                .filter(action -> action.failure().isPresent())
                .map(action -> action.is(Action.Type.SUSPEND) && !inOwnStore ? asWait(action) : action)
                .toList();
        return reported(failed)
                .map(failure -> new ConsumerNack(failure.where(), failure.cause(), kind(failed), delay(failed)));
    }

    private static Action asWait(Action outage) {
        Failure failure = outage.failure().orElseThrow();
        return new Action(
                Action.Type.WAIT,
                OTHER_STORE,
                outage.attempts(),
                Optional.of(new Failure(Verdict.Kind.WAIT, failure.where(), failure.cause(), OTHER_STORE)));
    }

    private static ConsumerNack.Kind kind(List<Action> actions) {
        if (actions.stream().anyMatch(action -> action.is(Action.Type.SUSPEND))) {
            return ConsumerNack.Kind.OUTAGE;
        }
        return actions.stream().allMatch(action -> action.is(Action.Type.WAIT))
                ? ConsumerNack.Kind.WAIT
                : ConsumerNack.Kind.ATTEMPT;
    }

    private static Optional<Duration> delay(List<Action> actions) {
        return actions.stream().anyMatch(Action::givesUp)
                ? Optional.empty()
                : actions.stream().map(Action::delay).max(Comparator.naturalOrder());
    }
}
