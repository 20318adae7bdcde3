package org.eeoutbox.relay.delivery;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.eeoutbox.relay.engine.AttributedFailure;
import org.eeoutbox.relay.engine.RetryTerms;
import org.eeoutbox.spi.broker.SendAbortedException;

/** Turns a failed delivery of a local event or a parked copy into a nack for the relay, which retries the row. */
final class LocalNacks {

    private LocalNacks() {}

    static AttributedFailure of(Attempt.Failed failed) {
        return of(failed, Duration.ZERO);
    }

    /** The engine would take a bare {@link TimeoutException} for its own send timeout. */
    static AttributedFailure of(Attempt.Failed failed, Duration shortestDelay) {
        Throwable cause = failed.failure().cause();
        return new AttributedFailure(
                failed.failure().where(),
                cause instanceof TimeoutException || cause instanceof SendAbortedException
                        ? new ExecutionException(cause)
                        : cause,
                failed.setbacks().isEmpty() ? null : terms(failed.setbacks(), shortestDelay));
    }

    /** An outage is among the attempts in case the application's own classifier blames the event for it. */
    private static RetryTerms terms(List<Setback> setbacks, Duration shortestDelay) {
        return new RetryTerms(
                setbacks.stream()
                        .filter(each -> each.kind() != Setback.Kind.WAIT)
                        .map(each -> each.policy().attempts())
                        .toList(),
                setbacks.stream().anyMatch(each -> each.kind() == Setback.Kind.PERMANENT),
                setbacks.stream()
                        .map(Setback::delay)
                        .filter(delay -> delay.compareTo(shortestDelay) > 0)
                        .max(Comparator.naturalOrder())
                        .orElse(shortestDelay));
    }
}
