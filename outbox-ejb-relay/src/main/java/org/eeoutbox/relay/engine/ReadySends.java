package org.eeoutbox.relay.engine;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;

/**
 * The sends of a batch that wait only for the destination's capacity, oldest first. Retries and first attempts take
 * {@linkplain RetryTurns turns}, so that slow failures cannot starve healthy events.
 */
@NullMarked
final class ReadySends {

    private static final Comparator<Send> OLDEST = Comparator.comparingLong(send -> send.event.position());

    private final Queue<Send> firstAttempts = new PriorityQueue<>(OLDEST);
    private final Queue<Send> retries = new PriorityQueue<>(OLDEST);

    void add(Send send) {
        (send.claimed.isRetry() ? retries : firstAttempts).add(send);
    }

    Send remove(boolean preferRetry) {
        return (firstAttempts.isEmpty() || (preferRetry && !retries.isEmpty()) ? retries : firstAttempts).remove();
    }

    boolean isEmpty() {
        return firstAttempts.isEmpty() && retries.isEmpty();
    }

    void clear() {
        firstAttempts.clear();
        retries.clear();
    }
}
