package org.eeoutbox.relay.engine;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;

/**
 * The sends of a batch that wait only for the destination's capacity. First attempts are in the order of their
 * positions. Retries keep the order of the claim, which has read the longest overdue first.
 */
@NullMarked
final class ReadySends {

    private static final Comparator<Send> OLDEST = Comparator.comparingLong(send -> send.event.position());

    private final Queue<Send> firstAttempts = new PriorityQueue<>(OLDEST);
    private final Queue<Send> retries = new ArrayDeque<>();

    void add(Send send) {
        (send.claimed.isRetry() ? retries : firstAttempts).add(send);
    }

    Send remove(Destination destination) {
        boolean retry = firstAttempts.isEmpty() || (!retries.isEmpty() && destination.wantsRetry());
        return (retry ? retries : firstAttempts).remove();
    }

    boolean isEmpty() {
        return firstAttempts.isEmpty() && retries.isEmpty();
    }

    void clear() {
        firstAttempts.clear();
        retries.clear();
    }
}
