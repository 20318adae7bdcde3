package org.eeoutbox.internal.support;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.connector.ConnectorLog;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.payload.HeapLimit;
import org.eeoutbox.internal.support.BrokerReceiver.Failure;
import org.eeoutbox.internal.support.BrokerReceiver.Recovery;

/**
 * Decides what follows when a queue's client runs out of memory. Other work may have caused that, so the channel tries again.
 * But a broker counts each attempt as a delivery, and drops a message after too many, so the channel stops after three in a
 * row. Confined to the loop's thread.
 */
public final class MemoryFailures {

    private static final int MAX_IN_A_ROW = 3;

    /** Longer than the loop's back-off and the transfer of a large message. */
    private static final Duration IN_A_ROW = Duration.ofMinutes(1);

    private final LongSupplier nanoClock;
    private int count;
    private long lastAt;

    /**
     * Starts without failures.
     *
     * @param nanoClock monotonic
     */
    public MemoryFailures(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Recognizes a lack of memory, which a client may report as the cause of its own exception.
     *
     * @param failure what the client has thrown
     * @return whether it is or has an {@link OutOfMemoryError}
     */
    public static boolean isOne(Throwable failure) {
        return Causes.of(failure).anyMatch(OutOfMemoryError.class::isInstance);
    }

    /**
     * Counts, logs and explains a lack of memory.
     *
     * @param channel its name in the configuration
     * @param queue where the message stays
     * @param failure what the client has thrown
     * @return its cause, and what follows
     */
    public Failure add(String channel, String queue, Throwable failure) {
        long now = nanoClock.getAsLong();
        count = now - lastAt < IN_A_ROW.toNanos() ? count + 1 : 1;
        lastAt = now;
        String cause = "Cannot receive from '" + queue + "'. "
                + HeapLimit.exceeded(failure).getMessage();
        Failure explained = count < MAX_IN_A_ROW
                ? new Failure(cause, Recovery.RETRY)
                : new Failure(
                        cause + " The channel has stopped until a restart, so that the broker keeps the message.",
                        Recovery.STOP);
        ConnectorLog.OUT_OF_MEMORY.log(channel, explained.cause());
        return explained;
    }
}
