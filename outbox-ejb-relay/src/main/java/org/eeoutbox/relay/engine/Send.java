package org.eeoutbox.relay.engine;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.relay.EventBytes;
import org.eeoutbox.spi.OutboxStore.Claimed;

/**
 * One attempt to publish an event. Only its worker changes the state. The ack or nack arrives on any thread, which just
 * stores it and puts the send into the worker's mailbox; so it cannot race with the timeout.
 */
final class Send implements Consumer<SendResult> {

    private static final AtomicIntegerFieldUpdater<Send> ANSWERED =
            AtomicIntegerFieldUpdater.newUpdater(Send.class, "answered");
    private static final AtomicReferenceFieldUpdater<Send, SendState> STATE =
            AtomicReferenceFieldUpdater.newUpdater(Send.class, SendState.class, "state");

    final Claimed claimed;
    final OutboxEvent event;
    final long bytes;
    final Batch batch;

    /** The next event of the same aggregate, sent after this one is confirmed. */
    Send successor;

    /** Set instead of the successor if the aggregate's events were sent together. */
    Pipeline pipeline;

    long sentAt;

    /** How many events the channel had confirmed by then. */
    long confirmedBefore;

    /** What local consumers have decided, if they have failed. */
    SendResult.Decided decision;

    Send nextMail;

    private final Mailbox mailbox;
    private final LongSupplier clock;

    /** Other workers read it. It has a single writer, so release stores suffice, and they cost no fence. */
    private volatile SendState state;

    private volatile int answered;
    private SendResult result;
    private long answeredAt;

    Send(Claimed claimed, Batch batch, Mailbox mailbox, LongSupplier clock) {
        this.claimed = claimed;
        this.event = claimed.event();
        this.bytes = EventBytes.of(event);
        this.batch = batch;
        this.mailbox = mailbox;
        this.clock = clock;
        STATE.lazySet(this, SendState.QUEUED);
    }

    /** Its event, and those of its successors. */
    List<Claimed> chain() {
        return Stream.iterate(this, Objects::nonNull, send -> send.successor)
                .map(send -> send.claimed)
                .toList();
    }

    SendState state() {
        return state;
    }

    /** For {@link Batch#move}; returns the previous state. */
    SendState advance(SendState next) {
        SendState previous = state;
        if (!next.mayFollow(previous)) {
            throw new IllegalStateException("Event " + event.id() + " cannot go from " + previous + " to " + next);
        }
        STATE.lazySet(this, next);
        return previous;
    }

    @Override
    public void accept(SendResult reported) {
        if (ANSWERED.compareAndSet(this, 0, 1)) {
            result = reported;
            answeredAt = clock.getAsLong();
            mailbox.put(this);
        }
    }

    /** To be read after it came by mail. */
    SendResult result() {
        return result;
    }

    long nanosToAnswer() {
        return answeredAt - sentAt;
    }
}
