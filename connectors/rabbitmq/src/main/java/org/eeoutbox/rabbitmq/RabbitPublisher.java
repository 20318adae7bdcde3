package org.eeoutbox.rabbitmq;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.jspecify.annotations.Nullable;

/**
 * Publishes one channel's events, and connects when there is one to send. Every send succeeds or fails within the confirm
 * timeout, so nothing accumulates in an outage: the relay retries from its table. Thread-safe.
 *
 * <p>A write to a blocked or frozen broker has no timeout. So one thread writes, and another enforces the deadlines.
 */
final class RabbitPublisher {

    static final Duration TIMEOUT_CHECK = Duration.ofMillis(250);

    /** Bodies up to this size are presumed to be within the broker's limit, which a client cannot query. */
    private static final int SMALL_BYTES = 64 * 1024;

    private final RabbitConnections connections;
    private final String exchange;
    private final Topology topology;
    private final Duration timeout;
    private final BlockingDeque<RabbitSend> queue = new LinkedBlockingDeque<>();
    private final Set<RabbitSend> unfinished = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService threads;
    private volatile @Nullable BrokerConnection connection;
    private @Nullable ConfirmChannel channel;
    private boolean started;

    RabbitPublisher(RabbitConnections connections, String exchange, Topology topology, Duration timeout) {
        this.connections = connections;
        this.exchange = exchange;
        this.topology = topology;
        this.timeout = timeout;
        this.threads = Executors.newScheduledThreadPool(2, connections);
    }

    /** Never blocks. */
    CompletionStage<Void> publish(Publication publication) {
        RabbitSend send = new RabbitSend(publication);
        Optional<String> blocked = blocked();
        if (blocked.isPresent() || !enqueue(send)) {
            send.fail(Trouble.CHANNEL, blocked.orElse("The connector is closed."));
        }
        return send.result.whenComplete((done, failure) -> unfinished.remove(send));
    }

    /** Threads start with the first send, so that a failed deployment leaves none behind. */
    @SuppressWarnings("FutureReturnValueIgnored") // The check ends with its executor.
    private synchronized boolean enqueue(RabbitSend send) {
        if (threads.isShutdown()) {
            return false;
        }
        if (!started) {
            started = true;
            threads.execute(this::writeAll);
            threads.scheduleWithFixedDelay(this::checkTimeouts, 0, TIMEOUT_CHECK.toMillis(), TimeUnit.MILLISECONDS);
        }
        unfinished.add(send);
        return queue.add(send);
    }

    private void writeAll() {
        while (!threads.isShutdown()) {
            try {
                write(queue.take());
            } catch (InterruptedException e) {
                // Only close() ends this thread.
            } catch (IOException | TimeoutException | RuntimeException | Error e) {
                List<RabbitSend> affected = List.copyOf(unfinished);
                current().ifPresent(BrokerConnection::close);
                fail(affected, "Cannot publish to " + connections.endpoint() + ": " + Replies.describe(e));
            }
        }
        current().ifPresent(BrokerConnection::close);
    }

    /** A message that may close the channel is sent alone. Otherwise the confirms of others would be lost with it. */
    private void write(RabbitSend send) throws IOException, TimeoutException, InterruptedException {
        ConfirmChannel open = openChannel();
        boolean alone = send.suspect || send.publication.body.length > Math.max(SMALL_BYTES, open.largestConfirmed());
        if (alone) {
            open.awaitConfirms();
        }
        if (!send.result.isDone()) {
            open.publish(send);
        }
        if (alone) {
            open.awaitConfirms();
        }
    }

    private ConfirmChannel openChannel() throws IOException, TimeoutException {
        BrokerConnection open = connection;
        if (open == null || !open.isOpen()) {
            channel = null;
            open = connections.open();
            connection = open;
        }
        if (channel == null || !channel.isOpen()) {
            topology.declare(open);
            channel = ConfirmChannel.open(open, exchange, queue::addFirst);
        }
        return channel;
    }

    /** A blocked connection is kept: each new one would leave more duplicates with a broker that lacks resources. */
    private void checkTimeouts() {
        long now = System.nanoTime();
        List<RabbitSend> overdue = unfinished.stream()
                .filter(send -> now - send.startNanos > timeout.toNanos())
                .toList();
        Optional<String> blocked = blocked();
        boolean silent = !overdue.isEmpty() && blocked.isEmpty();
        Optional<BrokerConnection> broken = current().filter(each -> silent || !each.isOpen());
        fail(overdue, blocked.orElse("No confirm from " + connections.endpoint() + " within " + timeout + "."));
        broken.ifPresent(BrokerConnection::abort);
    }

    private void fail(List<RabbitSend> sends, String reason) {
        sends.forEach(send -> send.fail(Trouble.CHANNEL, reason));
        queue.removeIf(send -> send.result.isDone());
    }

    private Optional<String> blocked() {
        return current()
                .flatMap(BrokerConnection::blockedBy)
                .map(alarm -> "RabbitMQ has blocked the connection: " + alarm + ".");
    }

    private Optional<BrokerConnection> current() {
        return Optional.ofNullable(connection);
    }

    void close() {
        synchronized (this) {
            threads.shutdown();
        }
        current().ifPresent(BrokerConnection::close);
        threads.shutdownNow();
        fail(List.copyOf(unfinished), "The connector is closed.");
    }
}
