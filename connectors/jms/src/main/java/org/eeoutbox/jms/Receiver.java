package org.eeoutbox.jms;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.jms.Uncommitted.Step;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Delivers an incoming channel's messages. Their acks commit; a nack rolls back, which leaves redelivery and dead letters
 * to the broker. It polls, because servers forbid message listeners. Thread-safe.
 */
final class Receiver implements Subscription {

    private static final long POLL_MILLIS = 500;
    private static final long BUSY_POLL_MILLIS = 100;
    private static final long RECONNECT_MILLIS = 1_000;

    private final JmsSettings settings;
    private final Subscriber<? super Message<?>> subscriber;
    private final JmsClient client;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Keeps the subscriber out of the receiving thread's JTA transaction. */
    private final ExecutorService delivery =
            Executors.newSingleThreadExecutor(task -> ServerThreads.factory().newThread(task));

    private volatile @Nullable Thread thread;
    private long demand;
    private @Nullable Uncommitted current;
    private @Nullable Session session;
    private @Nullable MessageConsumer consumer;

    Receiver(JmsSettings settings, Subscriber<? super Message<?>> subscriber) {
        this.settings = settings;
        this.subscriber = subscriber;
        this.client = new JmsClient(settings);
    }

    void start() {
        // Not with the first message: GlassFish drops a managed thread that starts while it records the deployment.
        delivery.execute(() -> {});
        thread = ServerThreads.factory().newThread(this::run);
        thread.start();
    }

    @Override
    public synchronized void request(long messages) {
        demand = demand + messages < 0 ? Long.MAX_VALUE : demand + messages;
        deliver();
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
            cancel();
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
            if (!receive(source)) {
                return false;
            }
            client.commit();
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | LinkageError e) {
            if (isRunning()) {
                JmsFailure failure = JmsFailure.ofChannel(settings, "receive from '" + settings.destination + "'", e);
                JmsLog.RECONNECTING.limited(limiter, settings.channel, null, settings.channel, failure.getMessage());
            }
            return false;
        }
    }

    private MessageConsumer consumer(Session active) throws JMSException {
        if (consumer == null || active != session) {
            Destination destination = client.destination(settings.destination);
            consumer = destination instanceof Topic topic
                    ? active.createSharedDurableConsumer(topic, settings.subscription)
                    : active.createConsumer(destination);
            session = active;
            client.startDelivery();
        }
        return consumer;
    }

    /** Receives one transaction's messages, and returns whether all were acked. Later responses have no effect. */
    private boolean receive(MessageConsumer source) throws JMSException, InterruptedException {
        Uncommitted messages = new Uncommitted(settings, client.isInJta(), System::nanoTime);
        update(() -> current = messages);
        try {
            Step step;
            while ((step = awaitStep(messages)) == Step.RECEIVE) {
                receiveOne(source, messages);
            }
            return step == Step.COMMIT;
        } finally {
            update(messages::abandon);
        }
    }

    private void receiveOne(MessageConsumer source, Uncommitted messages) throws JMSException {
        boolean first;
        boolean idle;
        synchronized (this) {
            first = messages.isEmpty();
            idle = messages.isAcked();
        }
        jakarta.jms.Message next =
                idle && !first ? source.receiveNoWait() : source.receive(first ? POLL_MILLIS : BUSY_POLL_MILLIS);
        if (next != null) {
            var message = new ReceivedMessage(next, (each, ack) -> update(() -> messages.respond(each, ack)));
            update(() -> messages.add(message));
        } else if (idle) {
            update(messages::seal);
        }
    }

    private synchronized Step awaitStep(Uncommitted messages) throws InterruptedException {
        while (isRunning()) {
            Step step = messages.next();
            if (step != Step.WAIT) {
                return step;
            }
            wait(BUSY_POLL_MILLIS);
        }
        return messages.isAcked() ? Step.COMMIT : Step.ROLL_BACK;
    }

    private synchronized void update(Runnable change) {
        change.run();
        deliver();
    }

    private synchronized void deliver() {
        while (isRunning() && demand > 0 && current != null) {
            Message<?> message = current.poll();
            if (message == null) {
                break;
            }
            demand--;
            delivery.execute(() -> subscriber.onNext(message));
        }
        notifyAll();
    }

    private boolean isRunning() {
        return stopped.getCount() > 0;
    }
}
