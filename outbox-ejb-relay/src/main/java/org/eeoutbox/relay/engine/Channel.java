package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;

/** What the workers of one channel share. Safe for use by several threads. */
final class Channel {

    /** Small claims at a steady pace disturb others less than large ones with long pauses. */
    private static final int CLAIMS_PER_SECOND = 10;

    private final String name;
    private final Destination destination;
    private final ShardQueue queue = new ShardQueue();
    private final Backoff backoff;
    private final Listeners listeners;
    private final AtomicInteger troubles = new AtomicInteger();
    private final Suspects suspects = new Suspects();
    private final Set<Batch> detached = new CopyOnWriteArraySet<>();
    private final Throttle throttle = new Throttle(0);
    private final int maxRate;
    private volatile boolean certain;
    private long troubleUntil;

    Channel(String name, Destination destination, int maxRate, Backoff backoff, Listeners listeners) {
        this.name = name;
        this.destination = destination;
        this.maxRate = maxRate;
        this.backoff = backoff;
        this.listeners = listeners;
    }

    String name() {
        return name;
    }

    Destination destination() {
        return destination;
    }

    ShardQueue queue() {
        return queue;
    }

    /** The batches of all workers that have returned their shard with sends in flight. */
    Set<Batch> detached() {
        return detached;
    }

    Suspects suspects() {
        return suspects;
    }

    /** The most events of one claim at the configured rate. */
    int maxRows() {
        return maxRate == 0 ? Integer.MAX_VALUE : maxRate / CLAIMS_PER_SECOND;
    }

    /** Pauses the queue for as long as these events take at the configured rate, if there is one. */
    void spend(int events, long now) {
        if (maxRate > 0 && events > 0) {
            synchronized (throttle) {
                queue.pause(throttle.spend(events, maxRate, now));
            }
        }
    }

    /**
     * Whether nothing was confirmed since the last batch that went wrong as a whole, and the channel is to blame for
     * certain. Otherwise healthy events may stand behind those that failed.
     */
    boolean inTrouble() {
        return troubles.get() > 0 && certain;
    }

    /**
     * A batch went wrong as a whole. If that is the channel's fault for certain, nobody claims until the delay is over.
     * Other batches that were under way tell the same trouble once more, which does not make it longer.
     */
    synchronized void trouble(long now, Throwable cause, boolean forCertain) {
        if (inTrouble() && forCertain && troubleUntil - now > 0) {
            return;
        }
        certain = forCertain;
        long delay = backoff.after(troubles.incrementAndGet());
        troubleUntil = now + delay;
        if (forCertain) {
            queue.pause(now + delay);
        }
        // One event that nobody takes would make every node that tries it seem dead.
        if (forCertain || suspects.areSeveral()) {
            listeners.paused(name, Duration.ofNanos(delay), cause);
        }
    }

    /** The broker has confirmed an event. */
    void confirmed(UUID event) {
        suspects.confirmed(event);
        if (troubles.get() > 0) {
            resume();
        }
    }

    /** A trouble that is just being told is told first. */
    private synchronized void resume() {
        if (troubles.getAndSet(0) > 0) {
            listeners.resumed(name);
        }
    }
}
