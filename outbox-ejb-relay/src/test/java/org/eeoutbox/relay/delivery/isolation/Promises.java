package org.eeoutbox.relay.delivery.isolation;

import static org.eeoutbox.relay.delivery.isolation.Traffic.NEVER;
import static org.eeoutbox.relay.delivery.isolation.Traffic.SLOW_AFTER;
import static org.eeoutbox.relay.delivery.isolation.Traffic.SPARE_THREADS;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.eeoutbox.relay.delivery.isolation.ModelNode.Event;
import org.eeoutbox.relay.delivery.isolation.ModelNode.ModelCall;

/** The promises of docs/topics/isolation.md, judged by the calls alone. Times are in milliseconds. */
final class Promises {

    private final Traffic traffic;
    private final List<ModelCall> running;

    /** The events that have failed in their first call since the last success. */
    private final Set<Event> failed = new HashSet<>();

    private long firstCallSucceededAt = -1;
    private long firstCallsWaitSince = NEVER;
    private long retriesWaitSince = NEVER;
    private long retriedInOutageAt = -NEVER;
    private long outageSince = NEVER;
    private long endedAt;

    Promises(Traffic traffic, List<ModelCall> running) {
        this.traffic = traffic;
        this.running = running;
    }

    void began(ModelCall call, long now) {
        require(
                count(other -> now - other.since < SLOW_AFTER) <= traffic.concurrency(),
                "too many calls are younger than slow-after",
                now);
        retriesWaitSince = NEVER;
        if (!call.retry) {
            firstCallsWaitSince = NEVER;
            require(
                    count(other -> isUnanswered(other) && now - other.since < 180_000) < threads(),
                    "all threads were spent within three minutes without a success",
                    now);
        } else if (outageSince != NEVER) {
            require(now - retriedInOutageAt >= 1_000, "retries are not delayed in an outage", now);
            retriedInOutageAt = now;
        }
    }

    void ended(ModelCall call, long now) {
        if (outageSince == NEVER && now - endedAt >= 600_000) {
            failed.clear(); // A node forgets a consumer that has been idle for ten minutes.
        }
        endedAt = now;
        if (call.reply.succeeds()) {
            firstCallSucceededAt = call.retry ? firstCallSucceededAt : now;
            failed.clear();
            outageSince = NEVER;
            retriedInOutageAt = -NEVER;
        } else if (traffic.breaker() && !call.retry && failed.add(call.event) && failed.size() == 6) {
            outageSince = now;
        }
    }

    void quarantined(Event event, long now) {
        int calls = traffic.attempts() + 1;
        require(
                traffic.breaker() ? event.calls >= calls : event.calls == calls,
                "an event has had the wrong number of calls",
                now);
        require(
                count(call -> call.event == event && call.since >= outageSince) == 0,
                "an outage has quarantined an event",
                now);
    }

    /** All calls that are admitted now have begun. */
    void waiting(boolean firstCalls, boolean retries, IntSupplier reported, long now) {
        retriesWaitSince = retries && running.isEmpty() ? Math.min(retriesWaitSince, now) : NEVER;
        require(now - retriesWaitSince <= 300_000, "no retry is called", now);
        if (running.size() >= threads()) {
            int stuck = count(call -> call.stuck);
            require(stuck < running.size() || reported.getAsInt() == stuck, "the stuck calls are not reported", now);
        }
        if (!firstCalls || running.size() >= threads()) {
            firstCallsWaitSince = NEVER;
            return;
        }
        firstCallsWaitSince = Math.min(firstCallsWaitSince, now);
        int beyond = count(this::isUnanswered) - traffic.concurrency() - SPARE_THREADS / 2;
        if (beyond > 0 && count(call -> !call.retry && now - call.since < SLOW_AFTER * Math.pow(3, beyond)) > 0) {
            firstCallsWaitSince = NEVER;
            return;
        }
        require(
                count(call -> now - call.since < SLOW_AFTER) == traffic.concurrency(),
                "a first call waits although the consumer has room",
                now);
        require(now - firstCallsWaitSince <= 2 * SLOW_AFTER, "retries keep first calls waiting", now);
    }

    private boolean isUnanswered(ModelCall call) {
        return !call.retry && call.since >= firstCallSucceededAt;
    }

    private int threads() {
        return traffic.concurrency() + SPARE_THREADS;
    }

    private int count(Predicate<ModelCall> which) {
        int count = 0;
        for (ModelCall call : running) {
            count += which.test(call) ? 1 : 0;
        }
        return count;
    }

    private static void require(boolean kept, String otherwise, long now) {
        if (!kept) {
            throw new AssertionError("After " + now + " ms, " + otherwise + ".");
        }
    }
}
