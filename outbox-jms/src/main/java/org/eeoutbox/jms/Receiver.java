package org.eeoutbox.jms;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Delivers an incoming channel's messages one at a time. An ack commits; a nack rolls back, which leaves redelivery and
 * dead letters to the broker. It polls, because servers forbid message listeners. Thread-safe.
 */
final class Receiver implements Subscription {

    private static final long POLL_MILLIS = 500;
    private static final long RECONNECT_MILLIS = 1_000;
    private static final int MAX_UNCOMMITTED = 100;

    private final JmsSettings settings;
    private final Subscriber<? super Message<?>> subscriber;
    private final JmsClient client;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Keeps the subscriber out of the receiving thread's JTA transaction. */
    private final ExecutorService delivery =
            Executors.newSingleThreadExecutor(task -> ServerThreads.factory().newThread(task));

    private volatile @Nullable Thread thread;
    private long demand;
    private @Nullable Session session;
    private @Nullable MessageConsumer consumer;

    Receiver(JmsSettings settings, Subscriber<? super Message<?>> subscriber) {
        this.settings = settings;
        this.subscriber = subscriber;
        this.client = new JmsClient(settings);
    }

    void start() {
        thread = ServerThreads.factory().newThread(this::run);
        thread.start();
    }

    @Override
    public synchronized void request(long messages) {
        demand = demand + messages < 0 ? Long.MAX_VALUE : demand + messages;
        notifyAll();
    }

    @Override
    public synchronized void cancel() {
        stopped.countDown();
        notifyAll();
    }

    void close() {
        cancel();
        ServerThreads.join(thread);
    }

    private void run() {
        try {
            while (isRunning()) {
                if (!transaction()) {
                    client.reset();
                    stopped.await(RECONNECT_MILLIS, TimeUnit.MILLISECONDS);
                }
            }
        } catch (InterruptedException serverStops) {
            // The flag stays clear so that the connection can be closed.
        } finally {
            client.reset();
            delivery.shutdown();
        }
    }

    /** Returns whether it has committed. */
    private boolean transaction() throws InterruptedException {
        try {
            if (client.transactions() == Transactions.NONE) {
                throw settings.withoutTransactions();
            }
            MessageConsumer source = consumer(client.begin());
            jakarta.jms.Message next = source.receive(POLL_MILLIS);
            for (int count = 1; next != null; count++) {
                if (!deliver(next)) {
                    return false;
                }
                // A redelivered message commits at once, or it would follow a bad one into the dead-letter queue.
                next = next.getJMSRedelivered() || count == MAX_UNCOMMITTED || !isRunning()
                        ? null
                        : source.receiveNoWait();
            }
            client.commit();
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | LinkageError e) {
            if (isRunning()) {
                JmsLog.cannotReceive(
                        settings.channel,
                        JmsFailure.ofChannel(settings, "receive from '" + settings.destination + "'", e));
            }
            return false;
        }
    }

    private MessageConsumer consumer(Session current) throws JMSException {
        if (consumer == null || current != session) {
            Destination destination = client.destination(settings.destination);
            consumer = destination instanceof Topic topic
                    ? current.createSharedDurableConsumer(topic, settings.subscription)
                    : current.createConsumer(destination);
            session = current;
            client.startDelivery();
        }
        return consumer;
    }

    /** Returns whether the message was acked. */
    private boolean deliver(jakarta.jms.Message received) throws JMSException, InterruptedException {
        CompletableFuture<Boolean> acked = new CompletableFuture<>();
        Message<?> message = new ReceivedMessage(received, outcome -> {
            synchronized (this) {
                acked.complete(outcome);
                notifyAll();
            }
        });
        synchronized (this) {
            while (isRunning() && demand == 0) {
                wait();
            }
            if (isRunning()) {
                demand--;
                delivery.execute(() -> subscriber.onNext(message));
            }
            while (isRunning() && !acked.isDone()) {
                wait();
            }
        }
        return acked.getNow(false);
    }

    private boolean isRunning() {
        return stopped.getCount() > 0;
    }
}
