package org.eeoutbox.relay.delivery;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A connector's unacked messages. Releases their acks and nacks in the order of arrival, so that an offset never passes an
 * unfinished event, whatever the connector's commit strategy. Thread-safe.
 */
final class AckWindow {

    /** One message. */
    static final class Slot {

        private final long bytes;
        private @Nullable Runnable response;

        private Slot(long bytes) {
            this.bytes = bytes;
        }
    }

    private static final long MAX_BYTES = 16L << 20;

    private final Queue<Slot> slots = new ArrayDeque<>();
    private final int maxMessages;
    private long bytes;
    private boolean releasing;

    AckWindow(int maxMessages) {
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

    /** The response must not throw. It runs without the lock, on this thread or one that finishes an earlier message. */
    void finish(Slot slot, Runnable response) {
        synchronized (this) {
            slot.response = response;
            if (releasing) {
                return;
            }
            releasing = true;
        }
        for (Runnable next = nextResponse(false); next != null; next = nextResponse(true)) {
            next.run();
        }
    }

    /** A slot counts until its response has run, so that a window of one requests nothing before the ack. */
    private synchronized @Nullable Runnable nextResponse(boolean firstIsDone) {
        if (firstIsDone) {
            bytes -= slots.remove().bytes;
        }
        Runnable response = slots.isEmpty() ? null : slots.element().response;
        releasing = response != null;
        return response;
    }
}
