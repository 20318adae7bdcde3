package org.eeoutbox.relay.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.eeoutbox.spi.ShardId;

/**
 * Which shards of one channel have work, first come, first served. A shard is with at most one worker at a time. Safe
 * for use by several threads; no method blocks or calls out.
 */
final class ShardQueue {

    private final Map<ShardId, Shard> shards = new HashMap<>();
    private final Queue<Shard> ready = new ArrayDeque<>();
    private final Queue<Shard> delayed = new PriorityQueue<>((a, b) -> Long.compare(a.readyAt - b.readyAt, 0));
    private final Map<ShardId, Long> again = new LinkedHashMap<>();
    private final List<Mailbox> workers = new ArrayList<>();
    private final Deque<Mailbox> idle = new ArrayDeque<>();
    private boolean paused;
    private long pausedUntil;

    synchronized void add(Mailbox worker) {
        workers.add(worker);
    }

    /** The worker's thread ends, so those that still have one are woken first. */
    synchronized void leave(Mailbox worker) {
        idle.remove(worker);
    }

    /** Somebody saw work. A shard that waits for its time goes on waiting. */
    synchronized void ring(ShardId id) {
        Shard shard = shards.computeIfAbsent(id, Shard::new);
        if (shard.state == Shard.State.TAKEN) {
            shard.rungWhileTaken = true;
        } else if (shard.state == Shard.State.IDLE) {
            makeReady(shard);
        } else if (shard.state == Shard.State.READY) {
            // Whoever was woken for it may have come to rest since.
            wakeOne();
        }
    }

    /** Somebody saw work that the others may see a little later only, and at the given time, which never goes back. */
    synchronized void ringTwice(ShardId id, long later) {
        if (again.isEmpty()) {
            // Whoever takes the shard may be busy when the time has come. Later the others know of an earlier time.
            workers.forEach(Mailbox::ring);
        }
        again.remove(id);
        again.put(id, later);
        ring(id);
    }

    private void ringAgain(long now) {
        while (untilAgain(now) == 0) {
            ShardId due = again.keySet().iterator().next();
            again.remove(due);
            ring(due);
        }
    }

    private long untilAgain(long now) {
        return again.isEmpty()
                ? Long.MAX_VALUE
                : Math.max(0, again.values().iterator().next() - now);
    }

    /** Takes the next shard with work; {@code null} if there is none or the channel is paused. */
    synchronized Shard take(long now, Mailbox worker) {
        idle.remove(worker);
        Shard shard = take(now);
        if (shard == null) {
            idle.add(worker);
        }
        return shard;
    }

    /** The same for a worker that does not wait for one. */
    synchronized Shard take(long now) {
        if (paused && pausedUntil - now > 0) {
            return null;
        }
        paused = false;
        ringAgain(now);
        while (!delayed.isEmpty() && delayed.peek().readyAt - now <= 0) {
            Shard due = delayed.remove();
            due.state = Shard.State.READY;
            ready.add(due);
        }
        Shard shard = ready.poll();
        if (shard != null) {
            shard.state = Shard.State.TAKEN;
            shard.rungWhileTaken = false;
        }
        return shard;
    }

    /** Takes up to {@code most} ready shards that are {@linkplain Shard#isQuiet quiet}, for a worker that has just taken one. */
    synchronized List<Shard> takeQuiet(int most) {
        List<Shard> quiet =
                ready.stream().filter(Shard::isQuiet).limit(Math.max(0, most)).toList();
        for (Shard shard : quiet) {
            ready.remove(shard);
            shard.state = Shard.State.TAKEN;
            shard.rungWhileTaken = false;
        }
        return quiet;
    }

    /** Whether no shard waits to be taken, now or later. */
    synchronized boolean isEmpty() {
        return ready.isEmpty() && delayed.isEmpty() && again.isEmpty();
    }

    /** How many shards are ready to be taken. */
    synchronized int ready() {
        return ready.size();
    }

    /** The nanoseconds until {@link #take} can find something without a ring; the largest number if never. */
    synchronized long untilNext(long now) {
        if (paused) {
            return Math.max(0, pausedUntil - now);
        }
        if (!ready.isEmpty()) {
            return 0;
        }
        long untilAgain = untilAgain(now);
        return delayed.isEmpty() ? untilAgain : Math.min(untilAgain, Math.max(0, delayed.peek().readyAt - now));
    }

    /** Gives a shard back. */
    synchronized void release(Shard shard, boolean moreWork) {
        if (moreWork || shard.rungWhileTaken) {
            makeReady(shard);
        } else {
            shard.state = Shard.State.IDLE;
        }
    }

    /** Gives a shard back that has work, but not before its time. */
    synchronized void delay(Shard shard, long until) {
        shard.state = Shard.State.DELAYED;
        shard.readyAt = until;
        delayed.add(shard);
        workers.forEach(Mailbox::ring);
    }

    /** Lets nobody take anything before the given time. */
    synchronized void pause(long until) {
        if (!paused || until - pausedUntil > 0) {
            paused = true;
            pausedUntil = until;
        }
    }

    private void makeReady(Shard shard) {
        shard.state = Shard.State.READY;
        ready.add(shard);
        wakeOne();
    }

    /**
     * One shard is work for one worker, the one that has just had some. If all have some, those that wait for a silent
     * broker may leave it for this.
     */
    private void wakeOne() {
        Mailbox worker = idle.pollLast();
        if (worker != null) {
            worker.ring();
        } else {
            workers.forEach(Mailbox::ring);
        }
    }
}
