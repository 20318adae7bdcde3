package org.eeoutbox.internal.support;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes a receiver's messages to a subscriber as it requests them, one at a time. Neither is called under this object's
 * lock, so a connector may wake it under its own. Thread-safe.
 */
final class Demand<M> {

    private final BrokerReceiver<M> receiver;
    private final Consumer<M> subscriber;
    private final Executor delivery;
    private final Consumer<Error> onDeath;
    private long requested;
    private boolean mayHaveMessages;
    private boolean emitting;
    private boolean closed;

    /** {@code onDeath} gets an error after which no further message is passed on. */
    Demand(BrokerReceiver<M> receiver, Consumer<M> subscriber, Executor delivery, Consumer<Error> onDeath) {
        this.onDeath = onDeath;
        this.receiver = receiver;
        this.subscriber = subscriber;
        this.delivery = delivery;
    }

    synchronized void wake() {
        mayHaveMessages = true;
        if (claim()) {
            delivery.execute(this::emit);
        }
    }

    void request(long count) {
        synchronized (this) {
            requested += Math.min(count, Long.MAX_VALUE - requested);
            if (!claim()) {
                return;
            }
            if (!receiver.deliversOnRequest()) {
                delivery.execute(this::emit);
                return;
            }
        }
        emit();
    }

    private boolean claim() {
        boolean claimed = !emitting && isDue();
        emitting |= claimed;
        return claimed;
    }

    private boolean isDue() {
        return !closed && requested > 0 && mayHaveMessages;
    }

    private void emit() {
        try {
            emitAll();
        } catch (Error e) {
            onDeath.accept(e);
            throw e;
        }
    }

    private void emitAll() {
        for (M message = next(); message != null; message = next()) {
            try {
                subscriber.accept(message);
            } catch (RuntimeException | Error e) {
                receiver.redeliver(message, e);
            }
        }
    }

    private @Nullable M next() {
        while (beginPoll()) {
            M message = receiver.poll();
            if (message != null) {
                taken();
                return message;
            }
        }
        return null;
    }

    private synchronized boolean beginPoll() {
        emitting = isDue();
        if (emitting) {
            mayHaveMessages = false;
        } else {
            notifyAll();
        }
        return emitting;
    }

    private synchronized void taken() {
        requested--;
        mayHaveMessages = true;
    }

    synchronized void awaitIdle(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (emitting && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }

    synchronized void close() {
        closed = true;
    }
}
