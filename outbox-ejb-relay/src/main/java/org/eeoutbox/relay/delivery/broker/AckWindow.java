package org.eeoutbox.relay.delivery.broker;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connector's unacked messages. Releases each partition's acks and nacks in the order of arrival, so that an offset never
 * passes an unfinished event, whatever the connector's commit strategy. Thread-safe.
 */
final class AckWindow {

    /** Sends an ack or a nack, and must not throw. */
    @FunctionalInterface
    interface Response {
        /**
         * Sends the ack or nack. The partition's later acks and nacks wait until the returned future has completed
         * normally.
         */
        CompletableFuture<?> send();
    }

    /** The place of one unacked message in its partition's order. */
    static final class Slot {

        private final Partition partition;
        private final Object lane;
        private final long number;
        private final long bytes;
        private @Nullable Response response;
        private boolean failing;
        private boolean hasFailed;

        private Slot(Partition partition, Object lane, long number, long bytes) {
            this.lane = lane;
            this.partition = partition;
            this.number = number;
            this.bytes = bytes;
        }
    }

    /** The unacked messages of one partition, in order of arrival. Removed when the last one is gone. */
    private static final class Partition {

        private final Object key;
        private final Queue<Slot> slots = new ArrayDeque<>();
        private long lastStarted = -1;
        private long firstDropped = Long.MAX_VALUE;
        private boolean releasing;

        Partition(Object key) {
            this.key = key;
        }

        /**
         * Whether a stop should keep waiting for this partition: a started message is unacked, and the oldest message
         * is not waiting for a retry.
         */
        boolean isDraining() {
            Slot first = slots.element();
            return first.number <= lastStarted && !first.failing;
        }
    }

    private static final long MAX_BYTES = 16L << 20;

    private final Map<Object, Partition> partitions = new HashMap<>();
    private final int maxMessages;
    private final Runnable onLateRoom;
    private long arrivals;
    private int messages;
    private long bytes;
    private boolean stopping;

    /**
     * Creates a window for up to {@code maxMessages} unacked messages.
     *
     * @param onLateRoom runs when an ack or nack completes asynchronously, and so frees room after {@link #finish} has
     *     returned
     */
    AckWindow(int maxMessages, Runnable onLateRoom) {
        this.onLateRoom = onLateRoom;
        this.maxMessages = maxMessages;
    }

    synchronized boolean hasRoom() {
        return messages < maxMessages && bytes < MAX_BYTES;
    }

    synchronized Slot add(Object partition, Object lane, long payloadBytes) {
        Slot slot = new Slot(partitions.computeIfAbsent(partition, Partition::new), lane, arrivals++, payloadBytes);
        slot.partition.slots.add(slot);
        messages++;
        bytes += payloadBytes;
        return slot;
    }

    /**
     * Marks a message as started, and returns whether it may be delivered. During a stop, it may only if the ack of an
     * already started message depends on it.
     */
    synchronized boolean start(Slot slot) {
        if (stopping && slot.number > slot.partition.lastStarted) {
            return false;
        }
        slot.partition.lastStarted = Math.max(slot.partition.lastStarted, slot.number);
        slot.failing = false;
        return true;
    }

    /** Marks a message as waiting for a retry, so that a stop does not wait for it. */
    synchronized void failed(Slot slot) {
        slot.failing = true;
        slot.hasFailed = true;
        notifyAll();
    }

    /** Whether a message has failed and is not finished, even if it is being retried at this moment. */
    synchronized boolean hasFailures() {
        return partitions.values().stream()
                .flatMap(partition -> partition.slots.stream())
                .anyMatch(slot -> slot.hasFailed && slot.response == null);
    }

    /** Removes a message without an ack or nack. The connector delivers it again, to this node or another. */
    void drop(Slot slot) {
        synchronized (this) {
            slot.partition.firstDropped = Math.min(slot.partition.firstDropped, slot.number);
        }
        finish(slot, () -> CompletableFuture.completedFuture(null));
    }

    /**
     * Whether an earlier message of the partition was dropped. This message must then be neither acked nor nacked, or
     * the committed offset could pass the dropped one.
     */
    synchronized boolean followsDropped(Slot slot) {
        return slot.number > slot.partition.firstDropped;
    }

    /**
     * Sends a message's ack or nack once those of the partition's earlier messages have been sent. It runs without the
     * lock, on this thread or on one that finishes an earlier message.
     */
    void finish(Slot slot, Response response) {
        Partition partition = slot.partition;
        synchronized (this) {
            slot.response = response;
            if (partition.releasing) {
                return;
            }
            partition.releasing = true;
        }
        release(partition, nextResponse(partition, false));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Response.send() never throws.
    private void release(Partition partition, @Nullable Response first) {
        for (Response next = first; next != null; next = nextResponse(partition, true)) {
            CompletableFuture<?> sent = next.send();
            if (!sent.isDone()) {
                sent.thenRun(() -> release(partition, nextResponse(partition, true)))
                        .thenRun(onLateRoom);
                return;
            }
        }
    }

    /**
     * Returns the ack or nack of a partition's oldest message, or null if that is not ready. A message occupies the
     * window until its response has been sent, so that a window of one requests nothing before the ack.
     */
    private synchronized @Nullable Response nextResponse(Partition partition, boolean firstIsDone) {
        if (firstIsDone) {
            bytes -= partition.slots.remove().bytes;
            messages--;
            notifyAll();
        }
        if (partition.slots.isEmpty()) {
            partitions.remove(partition.key);
        }
        Response response = partition.slots.isEmpty() ? null : partition.slots.element().response;
        partition.releasing = response != null;
        return response;
    }

    /**
     * Begins a stop. From now on, a message can start only if a started one waits for it, directly or indirectly, in
     * its partition or its aggregate.
     */
    synchronized void stop() {
        stopping = true;
        List<Slot> newestFirst = partitions.values().stream()
                .flatMap(partition -> partition.slots.stream())
                .sorted(Comparator.comparingLong(slot -> -slot.number))
                .toList();
        Set<Object> waitingLanes = new HashSet<>();
        for (Slot slot : newestFirst) {
            if (slot.number <= slot.partition.lastStarted || waitingLanes.contains(slot.lane)) {
                slot.partition.lastStarted = Math.max(slot.partition.lastStarted, slot.number);
                waitingLanes.add(slot.lane);
            }
        }
    }

    /**
     * Waits until each partition's started messages are acked, or blocked by a failing one.
     *
     * @param deadline when to stop waiting, by {@link System#nanoTime}
     */
    synchronized void awaitDrained(long deadline) throws InterruptedException {
        while (deadline - System.nanoTime() > 0 && partitions.values().stream().anyMatch(Partition::isDraining)) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }
}
