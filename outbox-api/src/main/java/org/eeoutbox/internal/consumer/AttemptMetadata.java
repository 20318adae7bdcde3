package org.eeoutbox.internal.consumer;

import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;

/**
 * An event's metadata together with the attempt number of one consumer call.
 *
 * @param event the metadata without the attempt
 * @param attempt counts from 1
 * @param last whether an ordinary failure would end the retries
 * @param onLast runs whenever {@link #isLastAttempt} returns {@code true}
 */
@NullMarked
public record AttemptMetadata(EventMetadata event, int attempt, boolean last, Runnable onLast)
        implements ForwardingMetadata {

    /**
     * Rejects an attempt below 1.
     *
     * @param event the metadata without the attempt
     * @param attempt the attempt's number, counted from 1
     * @param last whether an ordinary failure would end the retries
     * @param onLast runs whenever {@link #isLastAttempt} returns {@code true}
     */
    public AttemptMetadata {
        if (attempt < 1) {
            throw new IllegalArgumentException("Attempts are counted from 1, but this one is " + attempt + ".");
        }
    }

    @Override
    public boolean isLastAttempt() {
        if (last) {
            onLast.run();
        }
        return last;
    }
}
