package org.eeoutbox.relay.delivery.call;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.eeoutbox.OutboxOrderException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.Attempt;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.consumer.Invocation;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.consumer.TenantScope;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.rules.Verdict;
import org.eeoutbox.relay.delivery.rules.Verdict.Failure;
import org.eeoutbox.relay.delivery.schedule.CallTimeoutException;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.eeoutbox.relay.engine.FailureText;

/** Calls the consumers of one channel, logs their failures, and returns the verdicts. Thread-safe. */
public final class Caller {

    private final Dispatcher dispatcher;
    private final String channel;
    private final Judge judge;
    private final List<CallObserver> observers;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    /** The observers are a live list, and what they throw is dropped. */
    public Caller(
            Dispatcher dispatcher,
            String channel,
            Routes routes,
            List<CallObserver> observers,
            BooleanSupplier stopping) {
        this(dispatcher, channel, observers, new Judge(dispatcher, channel, routes, stopping, /* repeats= */ true));
    }

    private Caller(Dispatcher dispatcher, String channel, List<CallObserver> observers, Judge judge) {
        this.dispatcher = dispatcher;
        this.channel = channel;
        this.observers = observers;
        this.judge = judge;
    }

    /** For the test kit, which has neither batches nor outages, and makes exactly one call for each attempt. */
    public static Caller once(Dispatcher dispatcher, String channel, Routes routes) {
        return new Caller(
                dispatcher,
                channel,
                List.of(),
                new Judge(dispatcher, channel, routes, () -> false, /* repeats= */ false));
    }

    /** Calls each of the consumer's methods that takes the event. If none does, its order check is moved past the event. */
    Verdict call(String consumer, Route route, Attempt attempt, Watch watch) {
        List<Invocation> methods;
        try {
            Dispatcher.Selection selection =
                    dispatcher.select(channel, consumer, route.event(), route.scope(), attempt);
            methods = selection.methods();
            if (methods.isEmpty()) {
                dispatcher.skip(channel, consumer, selection.event().metadata(), route.scope());
            }
        } catch (Exception e) { // Narayana throws a failed commit's RollbackException undeclared.
            return judge.afterCall(consumer, failedBeforeCall(consumer, route.event(), e), route);
        }
        Failure first = null;
        for (Invocation method : methods) {
            Call call = method.call();
            Watch.Admission admission = watch.begin(call);
            if (admission == Watch.Admission.WITHDRAWN) {
                return Verdict.ABANDONED;
            }
            if (admission == Watch.Admission.STILL_IN_BATCH) {
                return Verdict.NotCalled.STILL_IN_BATCH;
            }
            Optional<Throwable> thrown;
            if (admission == Watch.Admission.STILL_RUNNING) {
                thrown = Optional.of(CallTimeoutException.stillRunning(call, dispatcher.settings(channel)));
            } else {
                thrown = invoke(method, route.scope());
                if (!watch.end()) {
                    return Verdict.ABANDONED;
                }
            }
            if (thrown.isPresent()) {
                Failure failure = failed(call, thrown.get());
                first = first == null ? failure : first;
            }
        }
        if (first == null) {
            return Verdict.DONE;
        }
        // A consumer that knows this attempt to be the last may have compensated, for example with a refund.
        return attempt.knownAsLast().get()
                ? judge.afterFinalCall(first, route)
                : judge.afterCall(consumer, first, route);
    }

    /** The verdict on a call that has timed out and has not returned. */
    Verdict timedOut(Call call, Throwable cause, Route route) {
        return judge.afterCall(call.consumer(), failed(call, cause), route);
    }

    /** The verdict on a failure of the outbox's own work around a call, such as parking. */
    Failure classify(String consumer, Throwable cause) {
        return judge.classify(consumer, consumer.equals(Delivery.NO_CONSUMER) ? channel : consumer, cause);
    }

    /** Logs and counts an event of a retired tenant, which gets no call. */
    void drop(Route route) {
        String tenant = String.valueOf(route.owned().tenant());
        ConsumerLog.RETIRED.limited(limiter, tenant, null, Call.idOf(route.event()), channel, tenant);
        observers.forEach(observer -> quietly(() -> observer.dropped(channel)));
    }

    /** Whether a batch has lost a deadlock. */
    public boolean isConflict(Throwable cause) {
        return judge.isConflict(cause);
    }

    /** Runs one method between the observers, and returns what it has thrown. */
    public Optional<Throwable> invoke(Invocation method, TenantScope tenant) {
        Deque<CallObserver.Ending> endings = new ArrayDeque<>();
        observers.forEach(observer -> quietly(() -> endings.push(observer.started(method.call()))));
        Optional<Throwable> thrown = method.run(tenant);
        endings.forEach(ending -> quietly(() -> ending.ended(thrown.orElse(null))));
        return thrown;
    }

    private static void quietly(Runnable observation) {
        try {
            observation.run();
        } catch (RuntimeException | LinkageError e) {
            // Metrics and tracing must not fail a delivery.
        }
    }

    private Failure failedBeforeCall(String consumer, Envelope event, Exception cause) {
        if (cause instanceof TenantException) {
            logNoTenant(consumer, event, cause);
        } else if (!(cause instanceof OutboxOrderException)) {
            countFailure(consumer);
        }
        return judge.classify(consumer, consumer, cause);
    }

    /** A wait needs no stack trace, and must not use up the one a minute that is logged for the method's failures. */
    private Failure failed(Call call, Throwable cause) {
        String method = call.method();
        Failure failure = judge.classify(call.consumer(), method, cause);
        if (cause instanceof TenantException) {
            logNoTenant(call.consumer(), call.event(), cause);
        } else if (failure.kind() == Verdict.Kind.WAIT) {
            ConsumerLog.WAITS.limited(
                    limiter,
                    method,
                    () -> List.of(method, call.eventId(), channel, failure.delay(), FailureText.withRootCause(cause)));
        } else {
            ConsumerLog.FAILED.limited(limiter, method, cause, method, call.eventId(), channel);
        }
        return failure;
    }

    private void logNoTenant(String consumer, Envelope event, Throwable problem) {
        countFailure(consumer);
        boolean unavailable =
                problem instanceof TenantException known && known.retryAfter().isPresent();
        ConsumerLog.NO_TENANT.limited(
                limiter,
                channel + unavailable,
                problem.getCause(),
                consumer,
                Call.idOf(event),
                channel,
                problem.getMessage());
    }

    /** For a failure that the inbox has not seen, since the call did not reach it. */
    private void countFailure(String consumer) {
        if (dispatcher.isIdempotent(channel, consumer)) {
            dispatcher.support().failed(consumer);
        }
    }
}
