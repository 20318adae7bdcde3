package org.eeoutbox.relay.delivery.isolation;

import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.eeoutbox.relay.consumer.Attempt;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.route.Aggregates;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.delivery.rules.Entry;
import org.eeoutbox.relay.delivery.schedule.CallTerms;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/**
 * One consumer's turn at one event. It asks the {@link ConsumerIsolation} whether the call takes place, and tells it the outcome.
 * Confined to the delivering thread, apart from its {@link CallTerms}.
 */
public final class ConsumerTurn implements CallTerms {

    /** What the consumer is to be called with. */
    public enum Subject {
        EVENT,
        /** An event that must not be parked without a call, or cannot be. */
        UNDIVERTABLE_EVENT,
        /** A parked copy that has not been tried. */
        NEW_COPY,
        RETRIED_COPY
    }

    private final ConsumerIsolation isolation;
    private final TypedConsumer consumer;
    private final Route route;
    private final Subject subject;
    private final boolean suspect;
    private boolean called;
    private boolean reachedMethod;
    private long nanos;

    private volatile boolean repeatable;

    /** Set under the scheduler's lock. */
    private volatile boolean hangs;

    public ConsumerTurn(ConsumerIsolation isolation, TypedConsumer consumer, Route route, Subject subject) {
        this.isolation = isolation;
        this.consumer = consumer;
        this.route = route;
        this.subject = subject;
        this.suspect = isolation.isSuspect() && (isCopy() || isolation.parksEvents(tenant()));
    }

    private boolean isCopy() {
        return subject == Subject.NEW_COPY || isRetry();
    }

    private boolean isRetry() {
        return subject == Subject.RETRIED_COPY;
    }

    /** Whether a failure of a call that begins now would use no attempt. */
    public boolean isFree() {
        return isolation.isOpen(tenant());
    }

    /**
     * Why the consumer is not called; null if it is.
     *
     * @param withdrawn ends a wait in memory
     */
    public @Nullable CallVerdict refusal(Attempt attempt, Watch watch, BooleanSupplier withdrawn) {
        if (!isCopy()) {
            boolean diverted =
                    subject == Subject.EVENT && isolation.parksEvents(tenant()) && !isolation.isDirectProbe(tenant());
            return diverted ? CallVerdict.NotCalled.DIVERTED : null;
        }
        if (attempt.last() && isolation.isUndecided(tenant())) {
            return CallVerdict.NotCalled.OUTAGE_SUSPECTED;
        }
        OutageBreaker.Answer answer = isolation.offerCopy(tenant(), aggregate(), isRetry());
        if (answer == null || answer == OutageBreaker.Answer.PROBE) {
            return null;
        }
        // A new copy waits in memory, which makes it the next probe and keeps the relay from reading the backlog
        // behind it. That backlog may belong to other tenants, though.
        if (answer == OutageBreaker.Answer.NOT_DUE && !isRetry() && tenant() == null) {
            watch.defer(() -> isolation.mayProbe(null) || withdrawn.getAsBoolean());
            return CallVerdict.NotCalled.DEFERRED;
        }
        return new Failure(
                Kind.CIRCUIT_OPEN, consumer.name(), new CircuitOpenException(), isolation.postponement(tenant()));
    }

    /** What follows if the scheduler has no room for the call. */
    public CallVerdict withoutRoom(Watch watch, BooleanSupplier withdrawn) {
        BooleanSupplier parks = () -> subject == Subject.EVENT && isolation.isInTrouble(tenant());
        if (parks.getAsBoolean()) {
            return CallVerdict.NotCalled.DIVERTED;
        }
        String tenant = tenant();
        if (tenant == null) {
            watch.defer(() -> parks.getAsBoolean() || withdrawn.getAsBoolean());
            return CallVerdict.NotCalled.DEFERRED;
        }
        // In memory it would be in the way of the other tenants' events.
        TenantException reason = TenantException.unavailable(
                "The tenant " + TenantException.quote(tenant) + " gets no further call until slow calls return.",
                null,
                isolation.timeWithoutRoom(tenant));
        return new Failure(
                Kind.TENANT_UNAVAILABLE,
                consumer.name(),
                reason,
                reason.retryAfter().orElseThrow());
    }

    /** What follows if the event's own earlier call was left behind, and is still running. */
    public CallVerdict behindOwnCall() {
        return subject == Subject.EVENT ? CallVerdict.NotCalled.DIVERTED : CallVerdict.NotCalled.STILL_CALLED;
    }

    /** The clock by which calls are timed. */
    public long now() {
        return isolation.now();
    }

    /** Notes whether the inbox would ignore a repetition of the next call, and of the turn's earlier ones. */
    public void setRepeatable(boolean repeatable) {
        this.repeatable = repeatable;
    }

    /** One of the consumer's methods has been called, and has taken so long. The inbox may have ignored the event. */
    public void called(long callNanos, boolean ignored) {
        called = true;
        reachedMethod |= !ignored;
        nanos += callNanos;
    }

    public boolean hasCalled() {
        return called;
    }

    /** All calls of the turn have succeeded. A duplicate does that during an outage too, so it shows nothing. */
    public void succeeded() {
        if (reachedMethod) {
            isolation.succeeded(tenant(), nanos);
        } else if (isCopy()) {
            isolation.repeatProbe(tenant());
        }
    }

    /** Notes a failure whose cause is not known, as in a batch. */
    public void failed() {
        isolation.failed(tenant(), isRetry(), nanos);
    }

    /** Notes the failure of a call whose event was parked while it ran. */
    public void failedAfterParking(Failure failure) {
        failed();
        if (failure.kind() == Kind.FAILED) {
            isolation.countFailure(tenant(), aggregate(), /* retry= */ false, nanos);
        }
    }

    /** Notes a failure, and returns its verdict, or one that uses no attempt. */
    public CallVerdict failed(CallVerdict verdict, Entry entry) {
        Failure failure = CallVerdict.failureOf(verdict).orElseThrow();
        if (failure.kind() == Kind.FAILED || failure.kind() == Kind.PERMANENT || failure.kind() == Kind.WAIT) {
            failed();
        }
        if (failure.kind() != Kind.FAILED
                || !entry.isExcused(isolation.countFailure(tenant(), aggregate(), entry.hasUsedAttempts(), nanos))) {
            return verdict;
        }
        return new Failure(Kind.CIRCUIT_OPEN, failure.where(), failure.cause(), isolation.postponement(tenant()));
    }

    /** An event without an aggregate is one by itself, and another producer's may even lack an id. */
    private Object aggregate() {
        return Aggregates.of(route.event().metadata())
                .map(Object.class::cast)
                .orElseGet(() -> List.of(
                        Call.idOf(route.event()),
                        route.event().payload() instanceof byte[] bytes ? Arrays.hashCode(bytes) : 0));
    }

    @Override
    public @Nullable String tenant() {
        return route.owned().tenant();
    }

    @Override
    public boolean usesDefaultPool() {
        return route.store().name().equals(Tenants.DEFAULT_STORE);
    }

    @Override
    public boolean isSuspect() {
        return suspect;
    }

    @Override
    public boolean followsSlowFailure() {
        return isolation.hasFailedSlowly(tenant());
    }

    /**
     * A hanging call would hold back its event's other consumers, its aggregate, and a broker's acks. So the event is parked while
     * the call goes on. That takes the inbox, which ignores the copy if the call commits after all. If the inbox rejects gaps, parking
     * a broker's message writes to it, and would wait for the call's lock.
     */
    @Override
    public boolean isLeftBehind() {
        return hangs
                && subject == Subject.EVENT
                && repeatable
                && (consumer.channel().isLocal() || !consumer.rejectsGaps());
    }

    @Override
    public boolean runsApart(long elapsedNanos) {
        if (!hangs && isolation.isOverdue(tenant(), elapsedNanos)) {
            hangs = true;
            isolation.hangs(tenant(), isRetry(), elapsedNanos);
        }
        return hangs || (suspect && isolation.isNotQuick(elapsedNanos)) || isolation.awaitsSuccess(tenant());
    }
}
