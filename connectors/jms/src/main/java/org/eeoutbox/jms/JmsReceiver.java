package org.eeoutbox.jms;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eeoutbox.internal.connector.ReceiveTransaction;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.support.BrokerReceiver;
import org.eeoutbox.internal.support.MemoryFailures;
import org.eeoutbox.internal.support.ReceiveLoop;
import org.eeoutbox.jms.Uncommitted.Step;
import org.jspecify.annotations.Nullable;

/**
 * Receives an incoming channel's messages. Their acks commit; a nack rolls back, which leaves redelivery and dead letters
 * to the broker. It polls, because servers forbid message listeners. Thread-safe.
 *
 * <p>A client that waits for its broker, as with a {@code failover:} URL, counts as not receiving after 30 seconds.
 */
final class JmsReceiver implements BrokerReceiver<ReceivedMessage>, ReceiveTransaction {

    private static final long POLL_MILLIS = 500;
    private static final long BUSY_POLL_MILLIS = 100;

    private final JmsSource source;
    private final JmsSettings settings;
    private final JmsClient client;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private final MemoryFailures memoryFailures = new MemoryFailures(System::nanoTime);
    private final Object lock = new Object();

    /** The messages of the open transaction. Only the loop's thread replaces them, under the lock. */
    private @Nullable Uncommitted current;

    /** Completes when the latest transaction has been committed or rolled back. Only the loop's thread replaces it, under the lock. */
    private CompletableFuture<?> ended = CompletableFuture.completedFuture(null);

    /** Whether the client is to begin no further transaction. */
    private volatile boolean draining;

    private volatile boolean stopping;
    private final CompletableFuture<?> drained = new CompletableFuture<>();

    JmsReceiver(JmsSource source) {
        this.source = source;
        this.settings = source.settings;
        this.client = new JmsClient(settings);
    }

    /** The first transaction connects. */
    @Override
    public Client open(ReceiveLoop<ReceivedMessage> loop) {
        draining = false;
        return new Consumption(loop);
    }

    @Override
    public CompletionStage<?> drainForPause() {
        synchronized (lock) {
            draining = true;
            if (current == null) {
                return CompletableFuture.completedFuture(null);
            }
            current.seal();
            lock.notifyAll();
            // An empty transaction has nothing to lose, and may be waiting for a broker that is unavailable.
            return current.isEmpty() ? CompletableFuture.completedFuture(null) : ended;
        }
    }

    @Override
    public CompletionStage<?> drainForStop() {
        stopping = true;
        return drainForPause().thenRun(() -> drained.complete(null));
    }

    /** Runs an action once {@link #drainForStop} has completed. */
    void afterLastTransaction(Runnable action) {
        var _ = drained.thenRun(action);
    }

    /** Drains for a subscriber that has not done so, such as one of Reactive Messaging. */
    void awaitLastTransaction(Duration timeout) {
        try {
            if (!stopping) {
                drainForStop().toCompletableFuture().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException unacked) {
            // Closing the client rolls back.
        }
    }

    @Override
    public @Nullable ReceivedMessage poll() {
        synchronized (lock) {
            lock.notifyAll();
            return current == null ? null : current.poll();
        }
    }

    @Override
    public void redeliver(ReceivedMessage message, Throwable failure) {
        JmsLog.RECONNECTING.limited(
                limiter, "subscriber", failure, settings.channel, "Its subscriber has thrown an exception.");
        message.nack(failure);
    }

    @Override
    public Failure failed(Throwable failure) {
        if (MemoryFailures.isOne(failure)) {
            return memoryFailures.add(settings.channel, settings.destination, failure);
        }
        String cause = Objects.requireNonNull(
                JmsFailure.ofChannel(settings, "receive from '" + settings.destination + "'", failure)
                        .getMessage());
        JmsLog.RECONNECTING.limited(limiter, settings.channel, null, settings.channel, cause);
        return new Failure(cause, Recovery.RETRY);
    }

    /** One transaction after another, until one is rolled back or drained. */
    private final class Consumption implements Client {

        private final ReceiveLoop<ReceivedMessage> loop;
        private @Nullable Session session;
        private @Nullable MessageConsumer consumer;

        Consumption(ReceiveLoop<ReceivedMessage> loop) {
            this.loop = loop;
        }

        @Override
        @SuppressWarnings("WaitNotInLoop") // The receive loop calls it again.
        public void fetch() throws Exception {
            Uncommitted messages = current == null ? begin() : current;
            synchronized (lock) {
                if (messages.next() == Step.WAIT) {
                    lock.wait(BUSY_POLL_MILLIS);
                }
                if (messages.next() != Step.RECEIVE) {
                    return;
                }
            }
            receiveOne(Objects.requireNonNull(consumer), messages);
        }

        private Uncommitted begin() throws Exception {
            if (client.transactions() == SessionTransactions.NONE) {
                throw settings.withoutTransactions();
            }
            subscribe(client.begin());
            Uncommitted messages =
                    new Uncommitted(settings, client.maxReceivesPerTransaction(), client.isInJta(), System::nanoTime);
            update(() -> {
                current = messages;
                ended = new CompletableFuture<>();
                if (draining) {
                    messages.seal();
                }
            });
            return messages;
        }

        @SuppressWarnings("ReferenceEquality") // A consumer belongs to one session object.
        private void subscribe(Session active) throws JMSException {
            if (consumer == null || active != session) {
                consumer = source.open(client, active);
                session = active;
                client.startDelivery();
            }
        }

        private void receiveOne(MessageConsumer from, Uncommitted messages) throws JMSException {
            boolean first;
            boolean idle;
            synchronized (lock) {
                first = messages.isEmpty();
                idle = messages.isAcked();
            }
            Message next = idle && !first ? from.receiveNoWait() : from.receive(first ? POLL_MILLIS : BUSY_POLL_MILLIS);
            if (next != null) {
                answered();
                var message = new ReceivedMessage(
                        next,
                        loop.assignment(),
                        JmsReceiver.this,
                        (each, ack) -> update(() -> messages.respond(each, ack)));
                update(() -> messages.add(message));
            } else if (idle) {
                if (first) {
                    // ActiveMQ Classic skips an empty commit, and 'failover:' hides an outage. This waits for its
                    // broker.
                    Objects.requireNonNull(session).createProducer(null).close();
                }
                update(messages::seal);
            }
        }

        @Override
        public boolean settle() throws Exception {
            Step step;
            synchronized (lock) {
                step = Objects.requireNonNull(current).next();
            }
            if (step == Step.COMMIT) {
                commit();
                return !draining;
            }
            return step != Step.ROLL_BACK;
        }

        @Override
        public void finish() throws Exception {
            boolean acked;
            synchronized (lock) {
                acked = current != null && current.isAcked();
            }
            if (acked) {
                commit();
            }
        }

        private void commit() throws Exception {
            abandon();
            client.commit();
            ended.complete(null);
            answered();
        }

        /** A receive that returns nothing is no evidence, since it may only have looked into the client's buffer. */
        private void answered() {
            if (loop.status().receiving("consumes '" + settings.destination + "'")) {
                JmsLog.RECOVERED.limited(limiter, "", null, settings.channel);
            }
        }

        /** Later acks and nacks have no effect. */
        private void abandon() {
            synchronized (lock) {
                if (current != null) {
                    current.abandon();
                    current = null;
                }
            }
        }

        private void update(Runnable change) {
            synchronized (lock) {
                change.run();
                lock.notifyAll();
                if (current != null && current.hasNext()) {
                    loop.wake();
                }
            }
        }

        @Override
        public void close() {
            abandon();
            client.reset();
            ended.complete(null);
        }
    }
}
