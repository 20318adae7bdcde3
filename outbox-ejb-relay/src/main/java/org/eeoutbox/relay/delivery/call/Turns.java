package org.eeoutbox.relay.delivery.call;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.relay.consumer.Attempt;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.rules.Action;
import org.eeoutbox.relay.delivery.rules.Attempts;
import org.eeoutbox.relay.delivery.rules.Verdict;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.jspecify.annotations.Nullable;

/** Gives one event's consumers their turns: it makes the calls, and applies the rules to their verdicts. Thread-safe. */
final class Turns {

    private record TimedOut(Call call, Throwable cause) {}

    private final Caller caller;
    private final Attempts attempts;
    private final @Nullable LocalRow row;
    private final Optional<UUID> request;
    private final Map<String, TimedOut> timedOut = new ConcurrentHashMap<>();
    private volatile boolean outage;

    /** The row is null for a broker's message. It may be an operator's request to reprocess an event. */
    Turns(Caller caller, Attempts attempts, @Nullable LocalRow row, Optional<UUID> request) {
        this.caller = caller;
        this.attempts = attempts;
        this.row = row;
        this.request = request;
    }

    /** Calls a consumer, and again for as long as the rules ask for that at once. */
    Action call(String consumer, Route route, Watch watch) {
        TimedOut earlier = timedOut.remove(consumer);
        if (earlier != null) {
            return after(consumer, caller.timedOut(earlier.call(), earlier.cause(), route));
        }
        Watch guarded = row == null ? watch : watch.onlyWhile(row::isUnchanged);
        Action action;
        do {
            action = after(consumer, caller.call(consumer, route, next(consumer), guarded));
        } while (action.is(Action.Type.REPEAT));
        return action;
    }

    Action after(String consumer, Verdict verdict) {
        return noted(attempts.after(consumer, verdict));
    }

    /** For a failure of the outbox's own work around the call. The event cannot be parked then. */
    Action afterOwnFailure(String consumer, Throwable cause) {
        return withoutParking(consumer, caller.classify(consumer, cause));
    }

    Action withoutParking(String consumer, Verdict verdict) {
        return noted(attempts.withoutParking(consumer, verdict));
    }

    private Action noted(Action action) {
        if (action.failure()
                .filter(failure -> failure.kind() == Verdict.Kind.OUTAGE)
                .isPresent()) {
            outage = true;
        }
        return action;
    }

    Attempt next(String consumer) {
        return attempts.next(consumer, request);
    }

    void timedOut(Call call, Throwable cause) {
        timedOut.put(call.consumer(), new TimedOut(call, cause));
    }

    void beginRun() {
        outage = false;
    }

    /** Whether the latest run has met an outage. */
    boolean metOutage() {
        return outage;
    }
}
