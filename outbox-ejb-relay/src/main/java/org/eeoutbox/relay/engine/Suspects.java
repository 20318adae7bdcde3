package org.eeoutbox.relay.engine;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Events of one channel that failed without a fault of their own for certain. When one fails again although the channel had
 * confirmed others before it was sent again, something is with this event: once may be chance, when one outage follows
 * another. What is confirmed later says nothing: the event may have been sent into an outage that has ended since. Safe for
 * use by several threads.
 */
final class Suspects {

    /** More are forgotten, the oldest first; they only become suspects once more. */
    private static final int MOST = 10_000;

    /**
     * The confirmations at the last failure that says something, and how many of its kind came before it.
     *
     * @param excused whether the channel was named for it, perhaps by an answer that came too late
     */
    private record Suspicion(long confirmations, boolean channelsFault, int repeats, boolean excused) {}

    private final Map<UUID, Suspicion> suspicions = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, Suspicion> eldest) {
            return size() > MOST;
        }
    };

    /** Read with every send, so without the lock; written under it. */
    private volatile long confirmations;

    synchronized void confirmed(UUID event) {
        confirmations++;
        if (!suspicions.isEmpty()) {
            suspicions.remove(event);
        }
    }

    /** How many events were confirmed so far. */
    long confirmations() {
        return confirmations;
    }

    /**
     * Notes a failure.
     *
     * @param confirmedBefore the number of {@link #confirmations} when the event was sent
     * @param channelsFault whether the failure names the channel; otherwise it is not known whose fault it is
     * @return how often it has failed again in this way although others were confirmed in between; 0 if this failure says
     *     nothing
     */
    synchronized int failed(UUID event, long confirmedBefore, boolean channelsFault) {
        Suspicion known = suspicions.putIfAbsent(event, new Suspicion(confirmations, channelsFault, 0, false));
        if (known == null || confirmedBefore <= known.confirmations()) {
            return 0;
        }
        int repeats = channelsFault || !known.channelsFault() ? known.repeats() + 1 : 0;
        suspicions.put(event, new Suspicion(confirmations, channelsFault, repeats, false));
        return repeats;
    }

    /**
     * The channel was named for the last failure. As of a part of Kafka that is away: its client says so only after minutes,
     * when the relay may have given up waiting.
     */
    synchronized void excuse(UUID event) {
        suspicions.computeIfPresent(
                event, (id, known) -> new Suspicion(known.confirmations(), true, known.repeats(), true));
    }

    /** Counts the failures of an event's destination, from 1. Beyond what is remembered, events back off the longest. */
    synchronized int postponed(UUID event) {
        Suspicion known = suspicions.get(event);
        if (known == null && suspicions.size() >= MOST) {
            return MOST;
        }
        int times = known == null ? 1 : known.repeats() + 1;
        suspicions.put(event, new Suspicion(confirmations, true, times, true));
        return times;
    }

    /** Whether a silence that follows is taken for the channel's fault as well. */
    synchronized boolean isExcused(UUID event) {
        Suspicion known = suspicions.get(event);
        return known != null && known.excused();
    }

    /** The event is judged; what comes next begins anew. */
    synchronized void forget(UUID event) {
        suspicions.remove(event);
    }

    /** Whether more than one event has failed since the last confirmation: then it may well be the channel. */
    synchronized boolean areSeveral() {
        return suspicions.values().stream()
                        .filter(suspicion -> suspicion.confirmations() == confirmations)
                        .limit(2)
                        .count()
                > 1;
    }
}
