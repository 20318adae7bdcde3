package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;

/** What the workers of one channel share. Safe for use by several threads. */
final class Channel {

    private final String name;
    private final Destination destination;
    private final ShardQueue queue = new ShardQueue();
    private final Backoff backoff;
    private final Listeners listeners;
    private final AtomicInteger troubles = new AtomicInteger();
    private final Frontier frontier = new Frontier();
    private final Suspects suspects = new Suspects();
    private final Set<Batch> detached = new CopyOnWriteArraySet<>();
    private final SharedChannel shared;
    private final RateLimit rate;
    private volatile boolean certain;
    private long troubleUntil;

    Channel(String name, Destination destination, SharedChannel shared, Backoff backoff, Listeners listeners) {
        this.name = name;
        this.destination = destination;
        this.shared = shared;
        this.rate = shared.rate();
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

    SharedChannel shared() {
        return shared;
    }

    /** Takes the next shard with work, if the rate limit allows a claim; else the worker waits for one. */
    Shard take(long now, Mailbox worker) {
        return takesTurns() ? rate.beginTurn(now, worker, () -> queue.take(now, worker)) : queue.take(now, worker);
    }

    /** The same for a worker that does not wait for one. */
    Shard takeAlso(long now, Mailbox worker) {
        return takesTurns() ? rate.beginTurn(now, worker, () -> queue.take(now)) : queue.take(now);
    }

    /** The nanoseconds until {@link #take} can find something without a ring; the largest number if never. */
    long untilNext(long now) {
        return Math.max(queue.untilNext(now), takesTurns() ? rate.untilTurn(now) : 0);
    }

    private boolean takesTurns() {
        return rate.applies() && shared.isContended() && !queue.isEmpty();
    }

    /** The claim of a shard that was taken has been charged, or has failed. */
    void endTurn() {
        if (rate.applies()) {
            rate.endTurn();
        }
    }

    /** The batches of all workers that have returned their shard with sends in flight. */
    Set<Batch> detached() {
        return detached;
    }

    Frontier frontier() {
        return frontier;
    }

    Suspects suspects() {
        return suspects;
    }

    /** The most events of one claim at the configured rate. */
    int maxRows() {
        return rate.maxRows();
    }

    /** Pauses the queue for as long as these events take at the configured rate, if there is one. */
    void spend(int events, long now) {
        if (rate.applies() && events > 0) {
            queue.pause(rate.spend(events, now));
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
            listeners.tell(each -> each.paused(name, Duration.ofNanos(delay), cause));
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
            listeners.tell(each -> each.resumed(name));
        }
    }
}
