package org.eeoutbox.relay.engine;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The record of one worker's sends, batch by batch, from the claim until none is in flight. Timeouts, the memory bound, late
 * settlement and the chains that a claim must skip all derive from their {@link SendState}s. Confined to that worker.
 */
@NullMarked
final class SendLedger {

    private final Channel channel;
    private final RelayContext relay;
    private final Backoff lockBackoff;
    private final Reservations reservations;
    private final ClaimMemory.Share memory;
    private final List<Batch> batches = new ArrayList<>();

    SendLedger(Channel channel, RelayContext relay, Backoff lockBackoff) {
        this.channel = channel;
        this.relay = relay;
        this.lockBackoff = lockBackoff;
        this.reservations = new Reservations(channel.destination(), relay);
        this.memory = relay.memory().newShare();
    }

    ClaimMemory.Share memory() {
        return memory;
    }

    /** Lets other workers use the memory that this one has reserved for a claim, or no longer needs. */
    void releaseUnusedMemory() {
        memory.hold(bytes());
    }

    Reservations reservations() {
        return reservations;
    }

    /** Takes over the duty to return the shard to the queue, even if its claim fails. */
    Batch open(Shard shard) {
        Batch batch = new Batch(shard);
        batch.openedAt = now();
        batches.add(batch);
        return batch;
    }

    /**
     * The chains of a shard that any worker of the channel has in flight. Call it before the claim: an event that is settled
     * after the claim has read it would otherwise be sent twice.
     */
    Set<Chain> busyChains(Shard shard) {
        Set<Chain> busy = new HashSet<>();
        for (Batch batch : channel.detached()) {
            if (batch.shard.equals(shard)) {
                batch.chainsInFlight().forEach(busy::add);
            }
        }
        return busy.isEmpty() ? Set.of() : busy;
    }

    /** The send that has awaited its ack for longest. */
    @Nullable
    Send oldestSent() {
        Send oldest = null;
        for (Batch batch : batches) {
            Send send = batch.oldestSent();
            if (send != null && (oldest == null || send.sentAt - oldest.sentAt < 0)) {
                oldest = send;
            }
        }
        return oldest;
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    int events() {
        return batches.stream().mapToInt(Batch::eventsInMemory).sum();
    }

    long bytes() {
        return batches.stream().mapToLong(Batch::bytesInMemory).sum();
    }

    /** The part of {@link #bytes} that belongs to claims that have ended. */
    long overdueBytes() {
        return batches.stream()
                .filter(batch -> batch.phase() != Batch.Phase.CLAIMED)
                .mapToLong(Batch::bytesInMemory)
                .sum();
    }

    /** Nanoseconds until {@link #advance} has something to do without a further ack or nack. */
    long untilDue(long now) {
        return batches.stream()
                .mapToLong(batch -> Math.max(0, Math.min(batch.untilDue(now), reservations.untilDue(batch, now))))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Between claims: settles late outcomes, closes finished batches and detaches those that have lingered enough. */
    void advance() {
        for (Batch batch : List.copyOf(batches)) {
            if (batch.isUnsettled() && batch.untilDue(now()) <= 0) {
                settle(batch);
            }
            // All of them each time, since a settlement may have waited for a lock.
            batches.forEach(reservations::renew);
            if (batch.prune() && batch.phase() == Batch.Phase.DETACHED) {
                channel.queue().ring(batch.shard.id);
            }
            if (batch.inFlight() == 0) {
                close(batch);
            } else if (!batch.isUnsettled() && batch.untilDue(now()) <= 0) {
                // Whoever takes the shard next must already see these chains.
                channel.detached().add(batch);
                reportOutage(batch);
                requeue(batch);
                batch.detach();
            }
        }
        releaseUnusedMemory();
    }

    /** A last attempt to settle, regardless of the back-off. */
    void flush() {
        batches.stream().filter(Batch::isUnsettled).forEach(this::settle);
    }

    void close(Batch batch) {
        reportOutage(batch);
        batches.remove(batch);
        if (batch.phase() == Batch.Phase.DETACHED) {
            channel.detached().remove(batch);
        } else {
            requeue(batch);
        }
    }

    private void settle(Batch batch) {
        try {
            int found = relay.store().settle(batch.shard.id, batch.outcome());
            relay.health().answered();
            batch.settled(found, relay.listeners());
        } catch (RuntimeException e) {
            batch.settleFailed(now(), relay.backoff());
            relay.health().refused(e);
        }
    }

    private void reportOutage(Batch batch) {
        if (batch.hasAbandoned() && !batch.hasAcks()) {
            channel.trouble(now(), batch.lastFailure(), batch.count(SendState.UNAVAILABLE) > 0);
        }
    }

    private void requeue(Batch batch) {
        Shard shard = batch.shard;
        boolean fruitless = (batch.hasAbandoned() || batch.count(SendState.ABORTED) > 0) && !batch.hasAcks();
        if (batch.count(SendState.UNAVAILABLE) > 0 || fruitless) {
            channel.queue().delay(shard, now() + relay.backoff().after(++shard.failures));
        } else if (shard.refusals > 0) {
            channel.queue().delay(shard, now() + lockBackoff.after(shard.refusals));
        } else {
            shard.failures = 0;
            if (shard.throttled && shard.throttledUntil - now() > 0) {
                channel.queue().delay(shard, shard.throttledUntil);
            } else {
                channel.queue().release(shard, batch.hasMoreWork());
            }
        }
    }

    private long now() {
        return relay.clock().getAsLong();
    }
}
