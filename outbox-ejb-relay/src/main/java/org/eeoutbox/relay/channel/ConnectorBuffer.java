package org.eeoutbox.relay.channel;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxEvent;
import org.jspecify.annotations.NullMarked;

/**
 * Mirrors what one connection to a connector has buffered. During an outage a connector may keep messages beyond the
 * relay's send timeout, and a further copy for each retry would fill the heap. Thread-safe; never calls out under its lock.
 */
@NullMarked
final class ConnectorBuffer {

    /** SmallRye's AMQP connector stops reconnecting for good after about 16 minutes. */
    private static final long MAX_TIMEOUT_NANOS = Duration.ofMinutes(10).toNanos();

    private final Map<UUID, Entry> entries = new HashMap<>();
    private final Duration minTimeout;
    private final LongSupplier nanoClock;
    private long timeoutNanos;
    private long waitingSince;
    private long lastNumber;

    /** The connector is presumed to have lost the entries before this one. */
    private long highestAcked;

    ConnectorBuffer(Duration minTimeout, LongSupplier nanoClock) {
        this.minTimeout = minTimeout;
        this.nanoClock = nanoClock;
        this.timeoutNanos = minTimeout.toNanos();
    }

    /** An empty buffer that continues this one's back-off. */
    synchronized ConnectorBuffer forNewConnection() {
        ConnectorBuffer next = new ConnectorBuffer(minTimeout, nanoClock);
        next.timeoutNanos = timeoutNanos;
        return next;
    }

    /**
     * Hands the event over, unless the connector still has it with the same content. In that case the pending ack or nack
     * completes the returned stage instead of the earlier one.
     */
    CompletionStage<Void> publish(OutboxEvent event, Consumer<Entry> handOver) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        Entry entry;
        synchronized (this) {
            Entry buffered = entries.get(event.id());
            if (buffered != null && buffered.number > highestAcked && buffered.event.equals(event)) {
                buffered.event = event; // The caller holds this copy, so the older one can be collected.
                buffered.result = result;
                return result;
            }
            if (entries.isEmpty()) {
                waitingSince = nanoClock.getAsLong();
            }
            entry = new Entry(++lastNumber, event, result);
            entries.put(event.id(), entry);
        }
        try {
            handOver.accept(entry);
        } catch (RuntimeException | Error e) {
            remove(entry).completeExceptionally(e);
            throw e;
        }
        return result;
    }

    /**
     * Whether the connector has neither acked nor nacked for too long; true once per timeout. A stuck connector looks like
     * an unavailable broker, so the timeout doubles until there is a response. Lost entries do not count, because another
     * node may have published them.
     */
    synchronized boolean isStalled() {
        if (entries.isEmpty() || nanoClock.getAsLong() - waitingSince <= timeoutNanos) {
            return false;
        }
        timeoutNanos = Math.max(minTimeout.toNanos(), Math.min(2 * timeoutNanos, MAX_TIMEOUT_NANOS));
        waitingSince = nanoClock.getAsLong();
        entries.values().removeIf(entry -> entry.number < highestAcked);
        return !entries.isEmpty();
    }

    /** Presumes that the connector has lost everything. */
    synchronized void clear() {
        entries.clear();
    }

    /** Fails everything at once, because the connection has been closed. */
    void nackAll(Throwable cause) {
        List<Entry> pending;
        synchronized (this) {
            pending = List.copyOf(entries.values());
        }
        pending.forEach(entry -> entry.nack(cause));
    }

    private synchronized CompletableFuture<Void> responded(Entry entry, boolean acked) {
        if (acked) {
            highestAcked = Math.max(highestAcked, entry.number);
        }
        timeoutNanos = minTimeout.toNanos();
        waitingSince = nanoClock.getAsLong();
        return remove(entry);
    }

    private synchronized CompletableFuture<Void> remove(Entry entry) {
        entries.remove(entry.event.id(), entry);
        return entry.result;
    }

    /** One message in the connector. */
    final class Entry {

        private final long number;
        private OutboxEvent event;
        private CompletableFuture<Void> result;

        private Entry(long number, OutboxEvent event, CompletableFuture<Void> result) {
            this.number = number;
            this.event = event;
            this.result = result;
        }

        void ack() {
            responded(this, true).complete(null);
        }

        void nack(Throwable cause) {
            responded(this, false).completeExceptionally(cause);
        }
    }
}
