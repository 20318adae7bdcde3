package org.eeoutbox.relay.delivery.isolation;

import static org.eeoutbox.relay.delivery.isolation.CallSubject.Kind.DIVERTED_COPY;
import static org.eeoutbox.relay.delivery.isolation.CallSubject.Kind.EVENT;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.delivery.isolation.CallAdmission.Answer;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.schedule.CallTerms;
import org.jspecify.annotations.Nullable;

/**
 * One consumer's calls with one event or batch. A turn asks the {@link CallAdmission} whether the calls may begin, and reports
 * their outcome to the {@link ConsumerIsolation}. Confined to the delivering thread, except for the methods of {@link CallTerms}.
 */
public final class ConsumerTurn implements CallTerms {

    final ConsumerIsolation consumer;
    final CallSubject subject;
    private final CallAdmission admission;

    // Guarded by the admission's lock.
    long startedAt;
    boolean lastAttempt;

    /** Whether a diverted consumer is called with this new event, to test for recovery (rule 3). */
    boolean probesDirectly;

    /** Whether a call like this one has succeeded since it began, so that it causes no back-off (rule 2). */
    boolean precedesSuccess;

    /** Whether another call of the consumer and tenant succeeded quickly while this one was slow (rule 5). */
    boolean besideQuickSuccess;

    boolean onDedicatedThread;

    volatile boolean stuck;
    private volatile boolean hangs;
    private volatile boolean mayBeLeftBehind;

    /** Whether the turn's event is a broker's message, behind whose ack those of all later messages wait. */
    private volatile boolean holdsAcks;

    private volatile boolean hangsAlone;

    private boolean ahead;
    private boolean called;
    private boolean reachedMethod;
    private long nanos;

    public ConsumerTurn(ConsumerIsolation consumer, CallSubject subject) {
        this.consumer = consumer;
        this.subject = subject;
        this.admission = consumer.admission;
    }

    ConsumerState state() {
        return consumer.state(subject.tenant());
    }

    @Nullable
    CallHistory history() {
        return consumer.find(subject.tenant());
    }

    public boolean isNewCopy() {
        return subject.kind() == CallSubject.Kind.NEW_COPY;
    }

    boolean sharesHistoryWith(ConsumerTurn other) {
        return consumer.equals(other.consumer) && subject.tenant().equals(other.subject.tenant());
    }

    boolean isLike(ConsumerTurn other) {
        return sharesHistoryWith(other) && subject.isRetry() == other.subject.isRetry();
    }

    boolean isSlow(long now) {
        return stuck || now - startedAt >= admission.limits.slowAfter().toNanos();
    }

    /** Whether a failure of a call that begins now would use no attempt. */
    public boolean isFree() {
        synchronized (admission) {
            return subject.kind() == DIVERTED_COPY || state() == ConsumerState.OPEN;
        }
    }

    /**
     * Whether the relay should leave a retry's row for a later claim. While the breaker is open, a tenant's rows are postponed
     * instead, since they would fill the claims that other tenants need.
     */
    public boolean isHeldBack() {
        Answer answer = admission.decide(this);
        return answer == Answer.HOLD_BACK || (answer == Answer.CIRCUIT_OPEN && !subject.hasTenant());
    }

    /** Asks for admission, and returns why the consumer is not called. If that is empty, {@link #leave} must follow. May block. */
    public Optional<CallVerdict> enter(boolean last) {
        lastAttempt = last && subject.isCopy();
        return switch (admission.enter(this)) {
            case BEGIN -> Optional.empty();
            case PARK -> Optional.of(CallVerdict.NotCalled.DIVERTED);
            case DEFER, UNKNOWN -> Optional.of(CallVerdict.NotCalled.DEFERRED);
            case HOLD_BACK -> Optional.of(CallVerdict.NotCalled.HELD_BACK);
            case CIRCUIT_OPEN ->
                Optional.of(postponed(Kind.CIRCUIT_OPEN, consumer.log.consumer(), new CircuitOpenException()));
            case POSTPONE -> {
                String reason = "The tenant " + TenantException.quote(subject.tenant())
                        + " gets no further call until slow calls return.";
                yield Optional.of(postponed(
                        Kind.TENANT_UNAVAILABLE,
                        consumer.log.consumer(),
                        TenantException.unavailable(reason, null, Duration.ZERO)));
            }
        };
    }

    /** Asks to prepare a call while another one runs. If that is allowed, {@link #leave} must follow. May block. */
    public boolean enterAhead() {
        ahead = admission.enterAhead(this);
        return ahead;
    }

    /** Whether the turn has been admitted only for preparing its first call. */
    public boolean isAhead() {
        return ahead;
    }

    /** Whether the prepared call may go on, now that the one before it has ended. Does not block. */
    public boolean enterAfterWait() {
        ahead = !admission.enterAfterWait(this);
        return !ahead;
    }

    /** Whether a deferred turn no longer has to wait in memory. */
    public boolean isWaitOver() {
        return admission.decide(this) != Answer.DEFER;
    }

    public void leave() {
        admission.leave(this);
    }

    private Failure postponed(Kind kind, String where, Throwable cause) {
        synchronized (admission) {
            return new Failure(kind, where, cause, consumer.postponement(subject));
        }
    }

    /** The verdict for an event whose earlier call to this consumer is still running on another thread. */
    public CallVerdict behindOwnCall() {
        return subject.kind() == EVENT ? CallVerdict.NotCalled.DIVERTED : CallVerdict.NotCalled.STILL_CALLED;
    }

    /** Notes whether the event can be parked while the next call is running, and whether it is a broker's. */
    public void setParkable(boolean parkable, boolean fromBroker) {
        mayBeLeftBehind = parkable && subject.kind() == EVENT;
        holdsAcks = fromBroker;
    }

    /** Records a call of one of the consumer's methods. {@code ignored} means that the inbox found a duplicate and skipped the method. */
    public void called(long callNanos, boolean ignored) {
        called = true;
        reachedMethod |= !ignored;
        nanos += callNanos;
    }

    public boolean hasCalled() {
        return called;
    }

    /** Records that the calls with one event have succeeded. An ignored duplicate does not count, since it succeeds in an outage too. */
    public void succeeded() {
        synchronized (admission) {
            if (reachedMethod) {
                consumer.succeeded(subject, nanos);
                admission.succeeded(this);
            } else if (subject.isRetry() && isFree()) {
                consumer.touch(subject.tenant()).breaker.makeProbeDue(consumer.now());
            }
        }
        reachedMethod = false;
        nanos = 0;
    }

    /** Notes a failure whose cause is not known, as in a batch. */
    public void failed() {
        synchronized (admission) {
            consumer.failed(subject, nanos);
        }
    }

    /** Records a failure, and returns whether it is an ordinary failure and the circuit breaker is now open. */
    public boolean failed(Kind kind, boolean usedAttempts) {
        synchronized (admission) {
            if (kind == Kind.FAILED || kind == Kind.PERMANENT || kind == Kind.WAIT) {
                failed();
            }
            return kind == Kind.FAILED && consumer.countFailure(subject, usedAttempts, nanos);
        }
    }

    /** Records a failure, and returns its verdict. An open breaker or a diversion can change that to a verdict that uses no attempt. */
    public CallVerdict failed(CallVerdict verdict, ConsumerProgress progress) {
        Failure failure = CallVerdict.failureOf(verdict).orElseThrow();
        boolean open = failed(failure.kind(), progress.hasUsedAttempts());
        if (failure.kind() != Kind.FAILED || !progress.isExcused(open)) {
            return verdict;
        }
        return subject.kind() == DIVERTED_COPY && !open
                ? new Failure(Kind.FIRST_CALL, failure.where(), failure.cause())
                : postponed(Kind.CIRCUIT_OPEN, failure.where(), failure.cause());
    }

    @Override
    public boolean isLeftBehind() {
        return (hangs || hangsAlone) && mayBeLeftBehind;
    }

    @Override
    public boolean needsDedicatedThread(long elapsedNanos) {
        synchronized (admission) {
            if (!hangs && consumer.isHanging(subject.tenant(), elapsedNanos)) {
                hangs = true;
                consumer.noteSlowdown(subject, "a call has been running for", elapsedNanos);
            }
            hangsAlone = hangsAlone || (holdsAcks && consumer.isHangingAlone(elapsedNanos));
            onDedicatedThread = onDedicatedThread || hangs || consumer.expectsSlowCall(subject, elapsedNanos);
            return onDedicatedThread;
        }
    }

    @Override
    public void stuck() {
        stuck = true;
    }

    @Override
    public void cancelled() {
        mayBeLeftBehind = false;
    }
}
