package org.eeoutbox.relay.consumer;

import java.time.Duration;
import org.eeoutbox.relay.engine.RelayConfig;

/** How an event from a broker is retried, and what follows its last attempt. */
public record FailurePolicy(RelayConfig.Retry retry, Action action) {

    /** Later events wait during a pause, so it is shorter than the relay's longest. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);

    /** The values of {@code outbox.consumer.<channel>.on-failure}. */
    public enum Action {
        RETRY,
        NACK,
        SKIP
    }

    /** The configuration key of a channel's action. */
    public static String key(String channel) {
        return "outbox.consumer." + channel + ".on-failure";
    }

    /** The pause after this many failures in a row. */
    public long delayNanos(int failures) {
        long longest = Math.min(retry.maxDelay().toNanos(), MAX_DELAY.toNanos());
        return Math.min(longest, (long) Math.scalb((double) retry.minDelay().toNanos(), failures - 1));
    }
}
