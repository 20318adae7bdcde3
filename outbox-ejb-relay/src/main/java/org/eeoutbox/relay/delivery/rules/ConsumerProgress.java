package org.eeoutbox.relay.delivery.rules;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.eeoutbox.relay.consumer.Attempt;
import org.eeoutbox.relay.consumer.Call;
import org.jspecify.annotations.Nullable;

/**
 * The state of one event for one consumer: its attempts, its last action, and when it is due again. The runs of a delivery follow
 * each other, so only one thread changes it at a time. A run that was abandoned changes nothing.
 */
public final class ConsumerProgress {

    /** A call that has timed out and has not returned. */
    public record Timeout(Call call, Throwable cause) {}

    private final String consumer;
    private final Rules rules;
    private final LongSupplier clock;
    private volatile AttemptCounts counts;

    /** The action that followed the consumer's last turn; null while another turn is due. */
    private volatile @Nullable NextAction action;

    private volatile long dueAt;
    private volatile boolean ofLatestRun;
    private volatile boolean callIsFree;
    private volatile boolean called;
    private volatile @Nullable CallVerdict latest;
    private volatile CallVerdict.@Nullable Failure lastFailure;
    private volatile @Nullable Timeout timeout;
    private volatile boolean takenElsewhere;
    private volatile boolean allowsNext;

    /** {@code used} is the number of attempts that the event's row has stored, and 0 for a broker's message. */
    public ConsumerProgress(String consumer, Rules rules, int used, LongSupplier nanoClock) {
        this.consumer = consumer;
        this.rules = rules;
        this.clock = nanoClock;
        this.counts = new AttemptCounts(used, 0, 0, 0);
    }

    public String consumer() {
        return consumer;
    }

    public EventOrigin source() {
        return rules.source();
    }

    /** What the consumer is told about its next call. The failure of a free call uses no attempt. */
    public Attempt next(Optional<UUID> request, boolean free) {
        callIsFree = free;
        return new Attempt(counts.attempts() + 1, !free && rules.isLastAttempt(counts), request);
    }

    /**
     * Whether the failure of the latest call uses no attempt. The circuit breaker may have opened or closed during the call, but the
     * consumer has been told whether the attempt is the last, and that holds.
     */
    public boolean isExcused(boolean breakerIsOpen) {
        return callIsFree || (breakerIsOpen && !rules.isLastAttempt(counts));
    }

    /** Counts a verdict, and returns what follows from it. */
    public NextAction after(CallVerdict verdict) {
        return note(verdict, rules.decide(verdict, counts));
    }

    /** Counts a verdict for an event that cannot be parked, as after a failure to park it, and returns what follows. */
    public NextAction withoutParking(CallVerdict verdict) {
        return note(verdict, rules.withoutParking().decide(verdict, counts));
    }

    private NextAction note(CallVerdict verdict, NextAction decided) {
        if (decided.is(NextAction.Type.RELEASE)) {
            return decided;
        }
        counts = counts.after(verdict, decided);
        latest = verdict;
        if (decided.failure().isPresent()) {
            lastFailure = decided.failure().get();
        }
        // Repeating a call or parking the event happens at once, so neither is a final state for the consumer.
        if (!decided.is(NextAction.Type.REPEAT) && !decided.is(NextAction.Type.PARK)) {
            dueAt = clock.getAsLong() + decided.delay().toNanos();
            ofLatestRun = true;
            action = decided;
        }
        return decided;
    }

    /**
     * Gives the consumer another turn if that is due. A row has one due time, so its consumers are all due when it runs.
     *
     * @param takesOver whether the previous run hangs in another consumer's call, and so has not reported this one's action
     */
    public void beginRun(boolean takesOver, long now) {
        NextAction last = action;
        ofLatestRun &= takesOver;
        if (last != null && !ofLatestRun && !isDone()) {
            boolean due = source() != EventOrigin.BROKER || (!last.givesUp() && dueAt - now <= 0);
            action = due ? null : last;
        }
    }

    /** Whether {@code verdict} equals the latest verdict. */
    public boolean isAt(CallVerdict verdict) {
        return verdict.equals(latest);
    }

    /** Records that the consumer is called with the event outside a batch. */
    public void calling() {
        called = true;
    }

    public boolean wasCalled() {
        return called;
    }

    /** Ends the delay before the consumer's next call. */
    public void makeDue() {
        dueAt = clock.getAsLong();
    }

    /** Whether the consumer has failed on the event since this node received or claimed it. */
    public boolean hasFailed() {
        return counts.failures() > 0;
    }

    /** The consumer's latest failure in this delivery, even if the event has since been parked. */
    public Optional<CallVerdict.Failure> lastFailure() {
        return Optional.ofNullable(lastFailure);
    }

    /** Whether a failure has been the event's fault, also before its row was claimed. */
    public boolean hasUsedAttempts() {
        return counts.attempts() > 0;
    }

    public boolean awaitsTurn() {
        return action == null;
    }

    /** Whether the consumer has processed the event, or has a parked copy of it. */
    public boolean isDone() {
        NextAction last = action;
        return last != null && last.is(NextAction.Type.ACK);
    }

    /** The action that followed the consumer's last turn; empty if the consumer is done or another turn is due. */
    public Optional<NextAction> action() {
        return isDone() ? Optional.empty() : Optional.ofNullable(action);
    }

    /** The consumer's outstanding action. For a broker's message, which waits in memory, its delay is the time that remains. */
    public Optional<NextAction> pending(long now) {
        return source() == EventOrigin.BROKER
                ? action().map(last -> last.with(last.type(), Duration.ofNanos(Math.max(0, dueAt - now))))
                : action();
    }

    /** Whether the consumer's action was decided in the delivery's latest run. */
    public boolean isOfLatestRun() {
        return ofLatestRun;
    }

    /** Makes the consumer's next turn report a timeout instead of making a call. */
    public void timedOut(Timeout hanging) {
        timeout = hanging;
    }

    /** Returns and clears the timeout that {@link #timedOut} has recorded. */
    public Optional<Timeout> takeTimeout() {
        Optional<Timeout> taken = Optional.ofNullable(timeout);
        timeout = null;
        return taken;
    }

    /** Records that a copy of the event is stored for another node's consumer, so that its type does not count as unknown. */
    public void markTakenElsewhere() {
        takenElsewhere = true;
    }

    public boolean isTakenElsewhere() {
        return takenElsewhere;
    }

    public void setAllowsNext(boolean allowsNext) {
        this.allowsNext = allowsNext;
    }

    /** Whether the channel's next event may be prepared once this consumer's last method has begun. */
    public boolean allowsNext() {
        return allowsNext;
    }
}
