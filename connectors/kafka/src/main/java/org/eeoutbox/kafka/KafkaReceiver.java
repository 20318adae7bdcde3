package org.eeoutbox.kafka;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.log.Causes;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Feeds one subscriber from Kafka, on a thread of its own. Replaces a failed consumer until it is cancelled. Thread-safe. */
final class KafkaReceiver implements Subscription {

    private static final long MIN_DELAY_MILLIS = 500;
    private static final long MAX_DELAY_MILLIS = 30_000;

    /** Longer than a member needs for its running calls, its last commit and leaving the group. */
    private static final long STOP_MILLIS = 20_000;

    private final ReceiverSettings settings;
    private final Subscriber<? super Message<Object>> subscriber;
    private final Partitions partitions = new Partitions();
    private final ReceiverState state;
    private final ThreadFactory threads;
    private final ExecutorService emitter;
    private final RecordQueue queue;
    private final Thread poller;
    private final CountDownLatch cancelled = new CountDownLatch(1);

    /** The loader is the one in which Kafka's client finds plug-ins. */
    KafkaReceiver(
            ReceiverSettings settings,
            Subscriber<? super Message<Object>> subscriber,
            Receivers status,
            ClassLoader loader) {
        this.settings = settings;
        this.subscriber = subscriber;
        this.state = new ReceiverState(settings, partitions, status);
        this.threads = work -> {
            Thread thread = new Thread(work, "outbox-kafka-consumer-" + settings.channel());
            thread.setDaemon(true);
            thread.setContextClassLoader(loader);
            return thread;
        };
        this.emitter = Executors.newSingleThreadExecutor(threads);
        this.queue = new RecordQueue(this::emit, emitter);
        this.poller = threads.newThread(this::run);
        status.add(state::current);
    }

    /**
     * Call it during the deployment. Payara reopens an application's jars at the end of that, and if this hits the hundreds of
     * classes that the first poll initializes, they stay unusable.
     */
    static void loadProtocol() {
        try {
            Class.forName("org.apache.kafka.common.protocol.ApiKeys", true, KafkaConsumer.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            // It is not API, and another version of the client may lack it.
        }
    }

    void start() {
        subscriber.onSubscribe(this);
        poller.start();
    }

    @Override
    public void request(long count) {
        if (count > 0) {
            queue.request(count);
        } else {
            cancel();
            subscriber.onError(
                    new IllegalArgumentException("A request must be positive (Reactive Streams, rule 3.9)."));
        }
    }

    @Override
    public void cancel() {
        queue.close();
        cancelled.countDown();
    }

    /** Lets the consumer close while the application's classes can still be loaded. */
    void awaitEnd() {
        try {
            poller.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A subscriber must not throw. If it does, the record comes again. */
    private void emit(ReceivedRecord record) {
        try {
            subscriber.onNext(record);
        } catch (RuntimeException | Error e) {
            record.reread("its subscriber has thrown an exception", e);
        }
    }

    private void run() {
        try (Messages messages = new Messages(settings, queue, state, threads)) {
            long delay = MIN_DELAY_MILLIS;
            while (cancelled.getCount() > 0) {
                long startedAt = System.nanoTime();
                if (!consume(messages)) {
                    return;
                }
                boolean lasted = System.nanoTime() - startedAt > TimeUnit.MILLISECONDS.toNanos(MAX_DELAY_MILLIS);
                delay = lasted ? MIN_DELAY_MILLIS : Math.min(2 * delay, MAX_DELAY_MILLIS);
                pause(delay);
            }
        } finally {
            queue.close();
            emitter.shutdown();
        }
    }

    /** Runs one consumer until it fails or is cancelled. Returns whether another one could work. */
    private boolean consume(Messages messages) {
        try (GroupMember member = new GroupMember(settings, partitions, state, messages)) {
            member.subscribe();
            while (cancelled.getCount() > 0) {
                member.step();
            }
        } catch (RuntimeException | Error e) {
            Optional<LinkageError> unloadable = Causes.of(e)
                    .filter(LinkageError.class::isInstance)
                    .map(LinkageError.class::cast)
                    .findFirst();
            if (cancelled.getCount() > 0) {
                unloadable.ifPresentOrElse(state::died, () -> state.failed(e));
            }
            return unloadable.isEmpty();
        }
        return true;
    }

    private void pause(long millis) {
        try {
            boolean unused = cancelled.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            // Only cancel() ends this thread.
        }
    }
}
