package org.eeoutbox.relay.delivery;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A connector's unacked messages. Releases their acks and nacks in the order of arrival, so that an offset never passes an
 * unfinished event, whatever the connector's commit strategy. Thread-safe.
 */
final class AckWindow {

    /** Sends an ack or a nack, and must not throw. */
    @FunctionalInterface
    interface Response {
        /** Later responses wait until the result has completed normally. */
        CompletableFuture<?> send();
    }

    /** One message. */
    static final class Slot {

        private final long bytes;
        private @Nullable Response response;

        private Slot(long bytes) {
            this.bytes = bytes;
        }
    }

    private static final long MAX_BYTES = 16L << 20;

    private final Queue<Slot> slots = new ArrayDeque<>();
    private final int maxMessages;
    private final Runnable onLateRoom;
    private long bytes;
    private boolean releasing;

    /** The listener is run when room has been made outside {@link #finish}. */
    AckWindow(int maxMessages, Runnable onLateRoom) {
        this.onLateRoom = onLateRoom;
        this.maxMessages = maxMessages;
    }

    synchronized boolean hasRoom() {
        return slots.size() < maxMessages && bytes < MAX_BYTES;
    }

    synchronized Slot add(long payloadBytes) {
        Slot slot = new Slot(payloadBytes);
        slots.add(slot);
        bytes += payloadBytes;
        return slot;
    }

    /** The response runs without the lock, on this thread or one that finishes an earlier message. */
    void finish(Slot slot, Response response) {
        synchronized (this) {
            slot.response = response;
            if (releasing) {
                return;
            }
            releasing = true;
        }
        release(nextResponse(false));
    }

    private void release(@Nullable Response first) {
        for (Response next = first; next != null; next = nextResponse(true)) {
            CompletableFuture<?> sent = next.send();
            if (!sent.isDone()) {
                sent.thenRun(() -> release(nextResponse(true))).thenRun(onLateRoom);
                return;
            }
        }
    }

    /** A slot counts until its response has run, so that a window of one requests nothing before the ack. */
    private synchronized @Nullable Response nextResponse(boolean firstIsDone) {
        if (firstIsDone) {
            bytes -= slots.remove().bytes;
        }
        Response response = slots.isEmpty() ? null : slots.element().response;
        releasing = response != null;
        return response;
    }
}
