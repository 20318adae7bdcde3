package org.eeoutbox.jms;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Feeds an outgoing channel's writer, on one thread. A batch is whatever has arrived during the previous commit.
 *
 * <p>Demand is unbounded, since back-pressure would only move messages into the emitter's buffer. The relay limits what is
 * in flight, and when it retries behind a blocked writer, the overdue copies are nacked. Thread-safe.
 */
final class SendQueue implements Subscriber<Message<?>> {

    /** Acks or nacks every message of a batch. It reconnects if it is used after {@code close}. */
    interface Writer {
        void write(List<JmsSend> batch);

        void close();
    }

    /** By default OpenMQ allows 1000 in a transaction. */
    static final int MAX_MESSAGES = 500;

    static final int MAX_BYTES = 4 << 20;

    private final Writer writer;
    private final Duration timeout;
    private final LongSupplier nanoClock;
    private final Deque<JmsSend> queue = new ArrayDeque<>();
    private volatile @Nullable Thread thread;
    private boolean closed;

    SendQueue(Writer writer, Duration timeout, LongSupplier nanoClock) {
        this.writer = writer;
        this.timeout = timeout;
        this.nanoClock = nanoClock;
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Message<?> message) {
        if (!(message.getPayload() instanceof OutgoingEvent event)) {
            message.nack(new OutboxConfigurationException(JmsConnector.NAME
                    + " publishes only the outbox's events. Fire an @Outboxed event instead of using an Emitter."));
            return;
        }
        long now = nanoClock.getAsLong();
        remove(send -> now - send.deadline() > 0).forEach(send -> send.expire(now));
        try {
            add(new JmsSend(message, event, now + timeout.toNanos()));
        } catch (RuntimeException e) {
            message.nack(stopped(e));
        }
    }

    @Override
    public void onError(Throwable failure) {
        stop();
    }

    @Override
    public void onComplete() {
        stop();
    }

    void close() {
        stop();
        ServerThreads.join(thread);
    }

    private void stop() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        remove(send -> true).forEach(send -> send.nack(stopped(null)));
    }

    /** The thread starts here to inherit the relay's context; during wiring the application's is incomplete. */
    private synchronized void add(JmsSend send) {
        if (closed) {
            throw new IllegalStateException("The channel is closed.");
        }
        if (thread == null || !thread.isAlive()) {
            thread = ServerThreads.factory().newThread(this::run);
            thread.start();
        }
        queue.add(send);
        notifyAll();
    }

    private synchronized List<JmsSend> remove(Predicate<JmsSend> leading) {
        List<JmsSend> removed = new ArrayList<>();
        while (!queue.isEmpty() && leading.test(queue.element())) {
            removed.add(queue.remove());
        }
        return removed;
    }

    /** Empty once the channel is closed. */
    private synchronized List<JmsSend> nextBatch() throws InterruptedException {
        while (queue.isEmpty() && !closed) {
            wait();
        }
        List<JmsSend> batch = new ArrayList<>();
        long bytes = 0;
        while (!queue.isEmpty() && batch.size() < MAX_MESSAGES && bytes < MAX_BYTES) {
            bytes += queue.element().event().content().payloadSize();
            batch.add(queue.remove());
        }
        return batch;
    }

    private void run() {
        try {
            for (List<JmsSend> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
                try {
                    writer.write(batch);
                } catch (RuntimeException | Error e) {
                    // Such as a class missing from the provider's client. The relay ignores a nack after an ack.
                    batch.forEach(send -> send.nack(new JmsFailure(Trouble.CHANNEL, "The JMS client failed: " + e, e)));
                    writer.close();
                }
            }
        } catch (InterruptedException serverStops) {
            // The flag stays clear so that the connection can be closed.
        } finally {
            writer.close();
        }
    }

    private static JmsFailure stopped(@Nullable Throwable cause) {
        return new JmsFailure(Trouble.CHANNEL, "The JMS connector is not running.", cause);
    }
}
