package org.eeoutbox.relay.engine;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The nack of local consumers. Unlike a broker, they have already decided what their failure means, so the engine stores that
 * decision and does not interpret the cause. Only the application's own classifier can overrule it.
 */
@NullMarked
public final class ConsumerNack extends Exception {

    private static final long serialVersionUID = 1L;

    /** What the failure means for the row. */
    public enum Kind {
        /** It uses an attempt. */
        ATTEMPT,
        /** It is only postponed, since nothing is wrong with the event or the channel. */
        WAIT,
        /** It stays as it is, and the channel pauses. */
        OUTAGE
    }

    private final Kind kind;
    private final @Nullable Duration retryAfter;

    /**
     * Wraps a failure.
     *
     * @param receiver what has failed; it is stored in front of the error
     * @param retryAfter empty if the row is to be quarantined
     */
    public ConsumerNack(String receiver, Throwable cause, Kind kind, Optional<Duration> retryAfter) {
        super(receiver, cause, false, false);
        this.kind = kind;
        this.retryAfter = retryAfter.orElse(null);
    }

    public Kind kind() {
        return kind;
    }

    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }

    /** Whose fault it is, given what the application's classifier has said. */
    public Trouble trouble(Trouble classified) {
        if (classified != Trouble.UNKNOWN) {
            return classified;
        }
        return kind == Kind.OUTAGE ? Trouble.CHANNEL : Trouble.EVENT;
    }

    /** The same decision, with a delay that is longer by some time. */
    public ConsumerNack delayedBy(Duration time) {
        return new ConsumerNack(
                String.valueOf(getMessage()),
                requireNonNull(getCause()),
                kind,
                retryAfter().map(time::plus));
    }
}
