package org.eeoutbox.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.eeoutbox.internal.connector.SendBatch;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.internal.kafka.KafkaBatchSize;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.support.AttributeReader;
import org.eeoutbox.spi.broker.SendAbortedException;
import org.jspecify.annotations.Nullable;

/**
 * Publishes for one channel. Creating, calling and closing a producer can all block, so one thread of its own does that.
 * A submission never outlives its producer: the relay retries from its table. Thread-safe.
 */
final class KafkaPublisher implements AutoCloseable {

    static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    private static final long STOP_MILLIS = 5_000;
    private static final System.Logger LOGGER = Log.named("org.eeoutbox.kafka");

    private final BlockingQueue<SubmittedRecords> queue = new LinkedBlockingQueue<>();
    private final Thread thread;
    private final long timeoutMillis;
    private boolean started;
    private volatile boolean closed;

    // Confined to the thread.
    private final Queue<SubmittedRecords> inFlight = new ArrayDeque<>();
    private final KafkaBatchSize batchSize;
    private ProducerSettings settings;
    private @Nullable OrderedProducer producer;
    private long checkedAt = System.nanoTime();

    KafkaPublisher(ProducerSettings settings) {
        this.settings = settings;
        this.timeoutMillis =
                settings.number("delivery.timeout.ms") + Math.min(settings.number("max.block.ms"), Integer.MAX_VALUE);
        this.batchSize = new KafkaBatchSize(
                Optional.of(settings.number("batch.size")),
                problem -> AttributeReader.warn(settings.channel(), "batch.size", problem));
        this.thread = Threads.daemon("outbox-kafka-" + settings.channel(), this::run);
    }

    /** Never blocks. The thread starts with the first send, so that a failed deployment leaves none behind. */
    void publish(SendBatch batch) {
        SubmittedRecords submission = new SubmittedRecords(batch);
        if (!enqueue(submission)) {
            submission.nackPending(new IOException("The Kafka connector is closed."));
        }
    }

    private synchronized boolean enqueue(SubmittedRecords submission) {
        if (!closed && !started) {
            thread.start();
            started = true;
        }
        return !closed && queue.add(submission);
    }

    private void run() {
        while (!closed) {
            try {
                step();
            } catch (InterruptedException e) {
                // Only close() ends this thread.
            } catch (RuntimeException | Error e) {
                Throwable cause = new IOException("The Kafka producer has failed: " + e, e);
                inFlight.forEach(each -> each.nackPending(cause));
                discardProducer();
            }
        }
        synchronized (this) {
            Thread.interrupted(); // The interrupt from close() would cut the producer's shutdown short.
        }
        queue.drainTo(inFlight);
        discardProducer();
    }

    private void step() throws InterruptedException {
        SubmittedRecords next =
                inFlight.isEmpty() ? queue.take() : queue.poll(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        if (producer != null && producer.isStopped()) {
            discardProducer();
        }
        if (next != null) {
            inFlight.add(next);
            send(next);
        }
        while (!inFlight.isEmpty() && inFlight.element().isDone()) {
            inFlight.remove();
        }
        if (System.nanoTime() - checkedAt >= CHECK_INTERVAL.toNanos()) {
            checkedAt = System.nanoTime();
            checkProgress();
        }
    }

    private void send(SubmittedRecords submission) {
        if (expire(submission)) {
            return;
        }
        try {
            if (producer == null) {
                producer = new OrderedProducer(settings);
            }
            producer.send(submission);
        } catch (SendAbortedException e) {
            submission.nackPending(e);
        } catch (KafkaException e) {
            Throwable cause = producer != null ? e : creationFailure(e);
            // Each of those that have queued up meanwhile would block as long.
            List<SubmittedRecords> sameTopic = queue.stream()
                    .filter(each -> each.topic().equals(submission.topic()))
                    .toList();
            queue.removeAll(Set.copyOf(sameTopic));
            submission.nackPending(cause);
            sameTopic.forEach(each -> each.nackPending(cause));
        }
    }

    /** The client's message about a malformed login can quote a part of the password. */
    private IOException creationFailure(KafkaException failure) {
        String prefix = "Cannot create the Kafka producer: ";
        if (Causes.of(failure)
                .anyMatch(cause -> String.valueOf(cause.getMessage()).contains("JAAS config"))) {
            return new IOException(prefix
                    + "'sasl.jaas.config' is malformed. Check that it ends with a semicolon, and that its"
                    + " secrets have no line break and no quote without a backslash." + settings.loginAdvice());
        }
        return new IOException(
                prefix + Objects.requireNonNullElse(failure.getCause(), failure) + settings.loginAdvice(), failure);
    }

    /** The client expires nothing while it waits for a producer id. */
    private void checkProgress() {
        inFlight.removeIf(SubmittedRecords::isDone);
        if (producer == null || inFlight.isEmpty()) {
            return;
        }
        Map<String, String> overrides = batchSize.inspect(splitRate(producer.client()));
        if (expire(inFlight.element()) || !overrides.isEmpty()) {
            settings = settings.with(overrides);
            discardProducer();
        }
    }

    private boolean expire(SubmittedRecords submission) {
        boolean overdue = submission.isOlderThan(timeoutMillis);
        if (overdue) {
            submission.nackPending(submission.timeout("Kafka has not acked within " + timeoutMillis + " ms."));
        }
        return overdue;
    }

    private void discardProducer() {
        try {
            if (producer != null) {
                producer.close();
            }
        } catch (RuntimeException e) {
            LOGGER.log(System.Logger.Level.DEBUG, "The Kafka producer did not close cleanly.", e);
        }
        producer = null;
        inFlight.forEach(each -> each.nackPending(new SendAbortedException()));
        inFlight.clear();
    }

    private static double splitRate(Producer<?, ?> producer) {
        return producer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(KafkaBatchSize.SPLIT_RATE))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .sum();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            thread.interrupt();
        }
        Threads.await(() -> thread.join(STOP_MILLIS));
    }
}
