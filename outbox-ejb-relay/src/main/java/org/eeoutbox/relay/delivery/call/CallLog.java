package org.eeoutbox.relay.delivery.call;

import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RepeatedFailures;
import org.eeoutbox.internal.log.FoldedFrames;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.relay.RecoveryLog;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.relay.engine.RedactedException;
import org.jspecify.annotations.Nullable;

/** Logs the failures and recoveries of one consumer. Thread-safe. */
final class CallLog {

    private final TypedConsumer consumer;
    private final LogLimiter limiter;
    private final RecoveryLog recoveries;
    private final FailureCounts failures = new FailureCounts();

    CallLog(TypedConsumer consumer, LogLimiter limiter) {
        this.consumer = consumer;
        this.limiter = limiter;
        this.recoveries = new RecoveryLog(RecoveryLog.RECOVERED, limiter);
    }

    /** Logs a failed call in its span, so that a search by the trace's id finds the cause. */
    void failed(Call call, Failure failure) {
        // Also if the rate limit drops the message, since the relay may log and store the same failure.
        FoldedFrames.foldIn(failure.cause());
        call.outcome().span().orElseGet(() -> spanOf(call.event())).run(() -> logFailure(call, failure));
    }

    /** A requested wait has no stack trace, and does not count towards the rate limit of the method's failures. */
    private void logFailure(Call call, Failure failure) {
        String method = call.method();
        Throwable cause = failure.cause();
        Envelope event = call.event();
        if (cause instanceof TenantException) {
            logNoTenant(event, cause);
        } else if (failure.kind() == CallVerdict.Kind.WAIT) {
            String reason = FailureText.withRootCause(cause);
            log(
                    ConsumerLog.WAITS,
                    method,
                    event,
                    null,
                    consumer.name(),
                    method,
                    nameOf(event),
                    call.channel(),
                    failure.delay(),
                    reason);
        } else if (RepeatedFailures.isLogged(failures.add(call, cause))) {
            // Each kind of exception has its own rate limit, so that one poison event does not hide the next one's
            // trace.
            String kind = method + FailureText.classes(cause) + FailureSummary.of(RedactedException.original(cause));
            log(ConsumerLog.FAILED, kind, event, cause, consumer.name(), method, nameOf(event), call.channel());
            FailureText.hintOf(cause)
                    .ifPresent(hint -> log(
                            ConsumerLog.SLOW_CALL_FAILED,
                            method,
                            event,
                            null,
                            consumer.name(),
                            method,
                            nameOf(event),
                            call.channel(),
                            hint));
        }
    }

    void noTenant(Envelope event, Throwable problem) {
        spanOf(event).run(() -> logNoTenant(event, problem));
    }

    private void logNoTenant(Envelope event, Throwable problem) {
        consumer.countFailure();
        String channel = consumer.channel().name();
        boolean unavailable =
                problem instanceof TenantException known && known.retryAfter().isPresent();
        log(
                ConsumerLog.NO_TENANT,
                channel + unavailable,
                event,
                problem.getCause(),
                consumer.name(),
                nameOf(event),
                channel,
                problem.getMessage());
    }

    void parked(Envelope event) {
        String channel = consumer.channel().name();
        spanOf(event)
                .run(() ->
                        log(ConsumerLog.PARKED, consumer.name(), event, null, nameOf(event), channel, consumer.name()));
    }

    private void log(
            ConsumerLog message, String kind, Envelope event, @Nullable Throwable cause, @Nullable Object... parts) {
        if (message.limited(limiter, kind, cause, parts)) {
            event.metadata().attribute("id").ifPresent(recoveries::named);
        }
    }

    /** Logs a call's success if the consumer had failed on the event. The relay does that for a row that has stored its failure. */
    void recovery(ConsumerProgress progress, Envelope event, @Nullable LocalRow row) {
        if (!progress.isDone()) {
            return;
        }
        boolean named =
                event.metadata().attribute("id").filter(recoveries::forget).isPresent();
        if ((named || progress.hasFailed()) && (row == null || !row.isRetry())) {
            spanOf(event)
                    .run(() -> recoveries.log(
                            named, nameOf(event), consumer.channel().name(), consumer.name()));
        }
    }

    private static ParentSpan spanOf(Envelope event) {
        return ParentSpan.of(event.metadata());
    }

    private String nameOf(Envelope event) {
        return consumer.channel().settings().nameOf(event);
    }
}
