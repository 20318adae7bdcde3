package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.engine.SendResult.Decided;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.RowFault;

/** Decides what follows from a failure. Safe for use by several threads. */
final class Failures {

    /** The kind of "error" of events that wait for a larger share of aggregates: nothing went wrong with them. */
    static final String NOT_ROLLED_OUT = "not-rolled-out";

    /** Listeners would take such a postponement, which counts no attempt, for an unavailable destination. */
    private static final Set<String> NO_ERRORS = Set.of(
            NOT_ROLLED_OUT,
            Failed.UNKNOWN_TYPE,
            Failed.WRONG_STORE,
            Failed.RETRY_AFTER,
            Failed.RUNNING,
            Decided.CIRCUIT_OPEN_ERROR,
            Decided.FIRST_CALL_ERROR);

    private static final Duration LOOK_AGAIN_FOR_NEWER = Duration.ofMinutes(1);

    private final FailureClassifier classifier;
    private final RelayConfig config;
    private final Backoff backoff;

    Failures(FailureClassifier classifier, RelayConfig config, Backoff backoff) {
        this.classifier = classifier;
        this.config = config;
        this.backoff = backoff;
    }

    /**
     * Whose fault a failed send is, as far as the failure itself tells. An application's classifier may throw what it
     * likes: without an answer the batch, and with it its shard, would never be given back.
     */
    Trouble sort(OutboxEvent event, Throwable failure) {
        return failure instanceof TimeoutException ? Trouble.UNKNOWN : classify(event, failure);
    }

    /** The consumers' own decision, unless the application's classifier overrules it. */
    Trouble sort(OutboxEvent event, Decided nack) {
        return nack.trouble(classify(event, nack.cause()));
    }

    private Trouble classify(OutboxEvent event, Throwable failure) {
        Throwable cause = RedactedException.original(failure);
        try {
            Trouble trouble = classifier.classify(event, cause);
            return trouble == null ? Trouble.UNKNOWN : trouble;
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            if (e != cause) {
                cause.addSuppressed(e);
            }
            return Trouble.UNKNOWN;
        }
    }

    /** A failed attempt of an event, through its own fault. */
    Failed attempt(Claimed claimed, Throwable cause, boolean hopeless) {
        Optional<Duration> retryAfter = hopeless ? Optional.empty() : retryAfter(claimed);
        FailureRecord failure = FailureRecord.of(cause);
        return new Failed(
                traced(claimed, failure),
                true,
                failure.className(),
                failure.text(),
                retryAfter,
                holds(claimed.event()));
    }

    /** The back-off after a failed send; empty if that was the last attempt. */
    private Optional<Duration> retryAfter(Claimed claimed) {
        int attempts = claimed.attempts() + 1;
        return attempts >= config.retry().maxAttempts()
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(backoff.after(attempts)));
    }

    /** Stores what local consumers have decided. If a classifier blames the event for an outage, the relay's attempts apply. */
    Failed decided(Claimed claimed, Decided nack, boolean hopeless) {
        FailureRecord failure =
                nack.postpones() ? FailureRecord.withoutTrace(nack.cause()) : FailureRecord.of(nack.cause());
        String error = nack.receiver() + ": " + failure.textWithSqlState();
        Claimed named = nack.consumer().map(claimed::withFailedConsumer).orElse(claimed);
        if (nack.postpones()) {
            String kind =
                    switch (nack.kind()) {
                        case CIRCUIT_OPEN -> Decided.CIRCUIT_OPEN_ERROR;
                        case FIRST_CALL -> Decided.FIRST_CALL_ERROR;
                        default -> Failed.RETRY_AFTER;
                    };
            return new Failed(named, false, kind, error, nack.retryAfter(), true);
        }
        Optional<Duration> retryAfter = nack.kind() == Decided.Kind.OUTAGE ? retryAfter(claimed) : nack.retryAfter();
        return new Failed(
                traced(named, failure),
                true,
                failure.className(),
                error,
                hopeless ? Optional.empty() : retryAfter,
                holds(claimed.event()));
    }

    /** An event that has failed so often through no fault of its own, but in the way of others. */
    Failed later(Claimed claimed, Throwable cause, int times) {
        Duration delay = Duration.ofNanos(backoff.after(times));
        FailureRecord failure = FailureRecord.of(cause);
        return new Failed(
                traced(claimed, failure), false, failure.className(), failure.text(), Optional.of(delay), true);
    }

    private static Claimed traced(Claimed claimed, FailureRecord failure) {
        return failure.trace().isEmpty() ? claimed : claimed.withStackTrace(failure.trace());
    }

    /** Reports a failure that has been settled. */
    static void report(Send send, Failed failed, Listeners listeners) {
        if (!NO_ERRORS.contains(failed.kind())) {
            listeners.tell(each -> each.failureSettled(new SettledFailure(failed, Optional.ofNullable(send.decision))));
        }
    }

    /** What keeps a row from being sent; empty if nothing does. */
    Optional<Failed> obstacle(Claimed claimed) {
        if (claimed.fault().isPresent()) {
            return Optional.of(fault(claimed, claimed.fault().get()));
        }
        OutboxEvent event = claimed.event();
        if (claimed.isReplay() || config.policy(event.channel()).includes(event.message())) {
            return Optional.empty();
        }
        Duration delay = Duration.ofNanos(backoff.longest());
        String reason = "The channel's rollout does not include this aggregate yet.";
        return Optional.of(new Failed(claimed, false, NOT_ROLLED_OUT, reason, Optional.of(delay), true));
    }

    /** Given up if it is broken, left to a newer release if that has written it. */
    private Failed fault(Claimed claimed, RowFault fault) {
        return fault.newer()
                ? new Failed(claimed, false, "newer-format", fault.reason(), Optional.of(LOOK_AGAIN_FOR_NEWER), true)
                : new Failed(claimed, true, "unreadable", fault.reason(), Optional.empty(), holds(claimed.event()));
    }

    private boolean holds(OutboxEvent event) {
        return !config.policy(event.channel()).skips();
    }
}
