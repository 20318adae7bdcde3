package org.eeoutbox.relay.delivery.call;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxOrderException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.Attempt;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.consumer.TenantScope;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.crash.CrashGuard;
import org.eeoutbox.relay.delivery.isolation.CallSubject;
import org.eeoutbox.relay.delivery.isolation.ConsumerIsolation;
import org.eeoutbox.relay.delivery.isolation.ConsumerTurn;
import org.eeoutbox.relay.delivery.park.ConsumerParking;
import org.eeoutbox.relay.delivery.route.Aggregates;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.rules.NextAction;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.delivery.schedule.CallTimeoutException;
import org.eeoutbox.relay.delivery.schedule.Preparation;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/** Calls one consumer's methods when the isolation rules allow it, and classifies and logs their failures. Thread-safe. */
public final class Recipient {

    private final TypedConsumer consumer;
    private final @Nullable ConsumerParking parking;
    private final ConsumerIsolation isolation;
    private final CallFailureClassifier classifier;
    private final ConsumerObservers observers;
    private final LogLimiter limiter;
    private final CallLog log;
    private final LateFailures lateFailures;
    private volatile boolean paused;

    /** Creates the recipient. {@code observers} may change later, and their exceptions are ignored. */
    Recipient(
            TypedConsumer consumer,
            @Nullable ConsumerParking parking,
            ConsumerIsolation isolation,
            CallFailureClassifier classifier,
            List<CallObserver> observers,
            LogLimiter limiter) {
        this.consumer = consumer;
        this.parking = parking;
        this.isolation = isolation;
        this.lateFailures = new LateFailures(isolation::now);
        this.classifier = classifier;
        this.observers = new ConsumerObservers(consumer, observers);
        this.limiter = limiter;
        this.log = new CallLog(consumer, limiter);
    }

    public TypedConsumer consumer() {
        return consumer;
    }

    public String name() {
        return consumer.name();
    }

    public boolean isPaused() {
        return paused;
    }

    /** Applies an operator's pause or resume. No call begins while the consumer is paused. */
    public void setPaused(boolean paused) {
        this.paused = paused;
    }

    /** Where the consumer's failed events are parked; null if its channel does not park. */
    public @Nullable ConsumerParking parking() {
        return parking;
    }

    public ConsumerIsolation isolation() {
        return isolation;
    }

    /**
     * Whether the consumer is paused, or is diverted or has an open breaker for the event's tenant. Its parked events will not
     * drain soon.
     */
    public boolean isPausedOrDiverted(Route route) {
        return paused || isolation.parksEvents(route.owned().tenant());
    }

    /** Describes a call for the isolation rules. {@code row} is the id of a parked copy, or null for a new event. */
    public static CallSubject subject(CallSubject.Kind kind, Route route, @Nullable UUID row) {
        return new CallSubject(
                kind,
                requireNonNullElse(route.owned().tenant(), CallSubject.NO_TENANT),
                route.store().name().equals(Tenants.DEFAULT_STORE),
                row == null ? route : row,
                () -> aggregateOf(route.event()));
    }

    /** The key by which the circuit breaker counts aggregates. An event without an aggregate is identified by its id and payload. */
    private static Object aggregateOf(Envelope event) {
        int content = event.payload() instanceof byte[] bytes ? Arrays.hashCode(bytes) : 0;
        return Aggregates.of(event.metadata()).map(Object.class::cast).orElse(List.of(Call.idOf(event), content));
    }

    /**
     * Calls the consumer, and repeats the call while the {@code Rules} ask for that, as after a deadlock.
     *
     * @param request the id of the operator's request to reprocess the event, if this is one
     */
    NextAction call(
            ConsumerProgress progress,
            Route route,
            CallSubject subject,
            Optional<UUID> request,
            CallSupervision supervision) {
        ConsumerProgress.Timeout earlier = progress.takeTimeout().orElse(null);
        if (earlier != null) {
            CallVerdict verdict = classifier.afterCall(consumer, failed(earlier.call(), earlier.cause()), route);
            ConsumerTurn turn = new ConsumerTurn(isolation, subject);
            Duration timeout = consumer.channel().settings().timeout().orElse(Duration.ZERO);
            turn.called(timeout.toNanos(), /* ignored= */ false);
            return observers.report(progress.after(turn.failed(verdict, progress)), progress, route.event());
        }
        NextAction action;
        do {
            action = progress.after(takeTurn(progress, route, subject, request, supervision));
        } while (action.is(NextAction.Type.REPEAT));
        return observers.report(action, progress, route.event());
    }

    /** Notifies the observers that the consumer's work on an event has committed. */
    public void reportProcessed(Envelope event) {
        observers.processed(event);
    }

    /** Prepares the calls of the methods that take an event. May block. */
    public TypedConsumer.Selection select(Envelope event, TenantScope tenant, Attempt attempt) {
        return select(event, tenant, attempt, /* takenElsewhere= */ false);
    }

    private TypedConsumer.Selection select(
            Envelope event, TenantScope tenant, Attempt attempt, boolean takenElsewhere) {
        TypedConsumer.Selection selection = consumer.select(event, tenant, attempt);
        if (selection.calls().isEmpty() && !takenElsewhere) {
            consumer.channel().checkUnknownType(consumer, selection.event().metadata(), limiter);
        }
        return selection;
    }

    /** Calls each method that takes the event. If none does, the consumer's order check is moved past the event. */
    private CallVerdict takeTurn(
            ConsumerProgress progress,
            Route route,
            CallSubject subject,
            Optional<UUID> request,
            CallSupervision supervision) {
        ConsumerTurn turn = new ConsumerTurn(isolation, subject);
        Attempt attempt = progress.next(request, turn.isFree());
        TypedConsumer.Selection selection;
        try {
            selection = select(route.event(), route.scope(), attempt, progress.isTakenElsewhere());
            if (selection.calls().isEmpty()) {
                consumer.skip(selection.event().metadata(), route.scope());
                return CallVerdict.DONE;
            }
        } catch (Exception | StackOverflowError e) { // Narayana throws a failed commit's RollbackException undeclared.
            return classifier.afterCall(consumer, failedBeforeCall(route.event(), e), route);
        }
        Optional<Failure> lateFailure = takeLateFailure(turn, attempt, selection);
        if (lateFailure.isPresent()) {
            return lateFailure.get();
        }
        Optional<CallVerdict> refusal = supervision.preparation().isAhead()
                ? tryEnterAhead(turn, selection, supervision.preparation())
                : tryEnter(turn, attempt, supervision);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        try {
            CallVerdict verdict = callUnderCrashGuard(
                    selection, progress, () -> callMethods(selection, route, turn, progress, supervision, attempt));
            return completeVerdict(verdict, turn, progress, route, attempt);
        } finally {
            turn.leave();
        }
    }

    /** Returns and forgets the failure of the call that was still running when this copy was parked. */
    private Optional<Failure> takeLateFailure(ConsumerTurn turn, Attempt attempt, TypedConsumer.Selection selection) {
        if (!turn.isNewCopy() || attempt.request().isPresent()) {
            return Optional.empty();
        }
        return lateFailures.take(selection.event());
    }

    /** Returns why the consumer is not called now. If that is empty, {@link ConsumerTurn#leave} must follow. */
    private Optional<CallVerdict> tryEnter(ConsumerTurn turn, Attempt attempt, CallSupervision supervision) {
        if (waitsForCrashSuspect()) {
            supervision.defer(() -> !waitsForCrashSuspect());
            return Optional.of(CallVerdict.NotCalled.DEFERRED);
        }
        if (paused) {
            return Optional.of(CallVerdict.NotCalled.PAUSED);
        }
        Optional<CallVerdict> refusal = turn.enter(attempt.last());
        if (refusal.isEmpty()) {
            return refusal;
        }
        boolean deferred = refusal.get() == CallVerdict.NotCalled.DEFERRED;
        if (deferred) {
            supervision.defer(() -> isPausedOrStopping() || turn.isWaitOver());
        }
        boolean waits = deferred || refusal.get() == CallVerdict.NotCalled.HELD_BACK;
        return waits && classifier.isStopping() ? Optional.of(CallVerdict.ABANDONED) : refusal;
    }

    /** The same for a call that is to be prepared while another one runs. */
    private Optional<CallVerdict> tryEnterAhead(
            ConsumerTurn turn, TypedConsumer.Selection selection, Preparation preparation) {
        Call call = selection.calls().getFirst();
        boolean traced = classifier.crashes().records(call.channel(), call.consumer(), call.event());
        if (!traced && mayCallNow() && consumer.seesLaterCommits() && turn.enterAhead()) {
            return Optional.empty();
        }
        preparation.decline();
        return Optional.of(CallVerdict.NotCalled.DEFERRED);
    }

    private boolean mayCallNow() {
        return !paused && !classifier.crashes().isSuspectRunning();
    }

    private boolean waitsForCrashSuspect() {
        return !isPausedOrStopping() && classifier.crashes().isSuspectRunning();
    }

    private boolean isPausedOrStopping() {
        return paused || classifier.isStopping();
    }

    /** Makes the calls, unless the crash guard holds the event back or fails it for killing the JVM. */
    private CallVerdict callUnderCrashGuard(
            TypedConsumer.Selection selection, ConsumerProgress progress, Supplier<CallVerdict> calls) {
        CrashGuard crashes = classifier.crashes();
        boolean quarantines = parking != null || consumer.channel().isLocal();
        // Every node calls a view with the same events, and would mistake the other nodes' running calls for crashes.
        Optional<CallVerdict> verdict = consumer.mayBeView()
                ? crashes.unrecorded(this::isPausedOrStopping, calls)
                : crashes.run(selection.calls().get(0), quarantines, this::isPausedOrStopping, calls);
        if (verdict.isEmpty()) {
            return classifier.isStopping() ? CallVerdict.ABANDONED : CallVerdict.NotCalled.HELD_BACK;
        }
        if (verdict.get() != CallVerdict.NotCalled.DEFERRED) {
            progress.calling(); // An event that the guard fails had its calls before the restart.
        }
        return verdict.get();
    }

    /** Checks whether an outage explains a failed call, and records the failure for the isolation rules. */
    private CallVerdict completeVerdict(
            CallVerdict verdict, ConsumerTurn turn, ConsumerProgress progress, Route route, Attempt attempt) {
        if (!(verdict instanceof Failure failure) || !turn.hasCalled()) {
            return verdict;
        }
        // A consumer that knows this attempt to be the last may have compensated, for example with a refund.
        CallVerdict classified = attempt.knownAsLast().get()
                ? classifier.afterFinalCall(failure, route)
                : classifier.afterCall(consumer, failure, route);
        return turn.failed(classified, progress);
    }

    /**
     * Whether the event can be parked while a call hangs, which frees its other consumers, its aggregate and a broker's acks.
     * That needs the inbox, which ignores the copy if the call commits after all. If the inbox rejects gaps, parking a broker's
     * message writes to it, and would wait for the call's lock.
     */
    private boolean isParkableDuring(int call, TypedConsumer.Selection selection) {
        return parking != null
                && call < selection.keyed()
                && (consumer.channel().isLocal() || !consumer.rejectsGaps());
    }

    /** Calls the selected methods in order. If any fail, returns the first failure, classified by its exception alone. */
    private CallVerdict callMethods(
            TypedConsumer.Selection selection,
            Route route,
            ConsumerTurn turn,
            ConsumerProgress progress,
            CallSupervision supervision,
            Attempt attempt) {
        if (!turn.isAhead()) {
            progress.calling(); // Recorded first, since the event may be parked while the call is running.
        }
        Failure first = null;
        for (int i = 0; i < selection.calls().size(); i++) {
            Call call = selection.calls().get(i);
            turn.setParkable(isParkableDuring(i, selection), !consumer.channel().isLocal());
            CallSupervision.Admission admission = supervision.begin(call, turn);
            CallVerdict refusal =
                    switch (admission) {
                        case CANCELLED -> CallVerdict.ABANDONED;

                        case STILL_IN_BATCH -> CallVerdict.NotCalled.STILL_CALLED;
                        case STILL_BEHIND -> turn.behindOwnCall();
                        case GRANTED, STILL_RUNNING -> null;
                    };
            if (refusal != null) {
                return refusal;
            }
            Optional<Throwable> thrown;
            if (admission == CallSupervision.Admission.STILL_RUNNING) {
                thrown = Optional.of(CallTimeoutException.stillRunning(
                        call, consumer.channel().settings()));
                turn.called(0, /* ignored= */ false);
            } else {
                // A call that was left behind may have failed just before this one was admitted.
                Optional<Failure> late = takeLateFailure(turn, attempt, selection);
                if (late.isPresent()) {
                    return supervision.end() ? late.get() : CallVerdict.ABANDONED;
                }
                boolean last = i == selection.calls().size() - 1;
                ObservedCall observed = start(call, turn, progress, supervision.preparation(), last);
                thrown = call.run(route.scope());
                // A call that has failed before the inbox waits here.
                if (!call.outcome().awaitTurn()) {
                    supervision.preparation().putBack();
                    return supervision.end() ? CallVerdict.NotCalled.DEFERRED : CallVerdict.ABANDONED;
                }
                observed.end(thrown, turn);
                if (!end(call, thrown.orElse(null), turn, supervision)) {
                    return CallVerdict.ABANDONED;
                }
            }
            if (thrown.isPresent()) {
                Failure failure = failed(call, thrown.get());
                first = first == null ? failure : first;
            }
        }
        if (first != null) {
            return first;
        }
        turn.succeeded();
        return CallVerdict.DONE;
    }

    /** Starts to observe a call, which for a prepared one has to wait until the inbox has got it its turn. */
    private ObservedCall start(
            Call call, ConsumerTurn turn, ConsumerProgress progress, Preparation preparation, boolean last) {
        ObservedCall observed = new ObservedCall(call, observers, isolation::now);
        boolean prepared = turn.isAhead();
        if (!prepared) {
            observed.start();
        }
        call.outcome().setTurn(() -> {
            if (prepared) {
                if (!preparation.awaitTurn() || !mayCallNow() || !turn.enterAfterWait()) {
                    return false;
                }
                progress.calling();
                observed.start();
            }
            if (last && progress.allowsNext()) {
                preparation.allowNext();
            }
            return true;
        });
        return observed;
    }

    /**
     * Ends a call, and returns false if its run was abandoned or cancelled. The outcome of a call that was left behind is still
     * recorded.
     */
    private boolean end(Call call, @Nullable Throwable thrown, ConsumerTurn turn, CallSupervision supervision) {
        if (thrown != null && turn.isLeftBehind()) {
            // Record the failure first, since the copy can be delivered as soon as this call has ended.
            lateFailures.add(call.event(), classifier.classify(consumer.policy(), call.method(), thrown));
        }
        boolean stillOurs = supervision.end();
        if (stillOurs || !turn.isLeftBehind() || classifier.isStopping()) {
            return stillOurs;
        }
        if (thrown == null) {
            turn.succeeded();
        } else {
            turn.failed(failed(call, thrown).kind(), /* usedAttempts= */ false);
        }
        return false;
    }

    /** The action after a failure of the outbox's own work around a call, such as parking. The event cannot be parked then. */
    NextAction afterOwnFailure(ConsumerProgress progress, Throwable cause) {
        return progress.withoutParking(classifier.classify(consumer.policy(), name(), cause));
    }

    /** Makes one call, notifies the observers before and after it, and returns what it has thrown. */
    public Optional<Throwable> observed(Call call, TenantScope tenant, ConsumerTurn turn) {
        ObservedCall observed = new ObservedCall(call, observers, isolation::now);
        observed.start();
        Optional<Throwable> thrown = call.run(tenant);
        observed.end(thrown, turn);
        return thrown;
    }

    private Failure failedBeforeCall(Envelope event, Throwable cause) {
        if (cause instanceof TenantException) {
            log.noTenant(event, cause);
        } else if (!(cause instanceof OutboxOrderException)) {
            consumer.countFailure();
        }
        return classifier.classify(consumer.policy(), name(), cause);
    }

    private Failure failed(Call call, Throwable cause) {
        Failure failure = classifier.classify(consumer.policy(), call.method(), cause);
        log.failed(call, failure);
        return failure;
    }

    CallLog log() {
        return log;
    }

    /** The method that takes an event; empty also if the event has no type. */
    Optional<String> methodFor(EventMetadata event) {
        return event.attribute("type").flatMap(type -> consumer.methodFor(event));
    }
}
