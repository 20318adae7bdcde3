package org.eeoutbox.internal.kafka;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.internal.log.Log;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Kafka serializer or deserializer on a thread of its own, since it need not be thread-safe and may wait for its schema
 * registry for ever. One that hangs is replaced. Thread-safe.
 *
 * @param <C> the serializer or deserializer
 */
public final class RegistryClient<C extends AutoCloseable> implements AutoCloseable {

    /** The longest time that a call may take. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** After an outage, calls fail at once for this long. Otherwise each waiting event would run into the timeout in turn. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final long STOP_SECONDS = 2;
    private static final System.Logger LOGGER = Log.named("org.eeoutbox.registry");

    private final String channel;
    private final Supplier<C> factory;
    private final ClassLoader application;
    private final Duration timeout;
    private volatile @Nullable Session session;
    private volatile boolean closed;
    private @Nullable RegistryUnavailableException outage;
    private long outageAt;

    /**
     * Starts nothing before the first call.
     *
     * @param channel the channel's name, for messages
     * @param factory creates and configures the serializer or deserializer
     * @param application the thread's context class loader
     * @param timeout usually {@link #TIMEOUT}
     */
    public RegistryClient(String channel, Supplier<C> factory, ClassLoader application, Duration timeout) {
        this.channel = channel;
        this.factory = factory;
        this.application = application;
        this.timeout = timeout;
    }

    /**
     * Runs one call, and waits for it.
     *
     * @param work uses the serializer or deserializer
     * @param <R> its result
     * @return that result
     * @throws RegistryUnavailableException if the failure is not the event's fault
     * @throws OutboxException of another class if it is
     */
    public synchronized <R> R call(Function<C, R> work) {
        if (outage != null && System.nanoTime() - outageAt < PAUSE.toNanos()) {
            throw outage;
        }
        try {
            return await(work);
        } catch (RegistryUnavailableException e) {
            outage = e;
            outageAt = System.nanoTime();
            throw e;
        }
    }

    private <R> R await(Function<C, R> work) {
        Session current = session;
        if (current == null) {
            current = new Session();
            session = current;
        }
        try {
            if (closed) {
                current.end();
            }
            return current.submit(work).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw closed ? stopping() : RegistryFailures.classify(channel, requireNonNullElse(e.getCause(), e));
        } catch (TimeoutException e) {
            current.end();
            session = null;
            throw new RegistryUnavailableException(channel, "no response within " + timeout.toMillis() + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stopping();
        } catch (CancellationException | RejectedExecutionException e) {
            throw stopping();
        }
    }

    private RegistryUnavailableException stopping() {
        return new RegistryUnavailableException(channel, "the application is stopping");
    }

    @Override
    public void close() {
        closed = true;
        Session current = session;
        if (current != null) {
            current.end();
            Threads.await(() -> current.thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS));
        }
    }

    /** One instance of the serializer or deserializer, and the thread that it is confined to. */
    private final class Session {

        private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
            Thread created = new Thread(task, "outbox-registry-" + channel);
            created.setDaemon(true);
            created.setContextClassLoader(application);
            return created;
        });
        private @Nullable Future<?> latest;
        private @Nullable C client;

        synchronized <R> Future<R> submit(Function<C, R> work) {
            Future<R> result = thread.submit(() -> work.apply(client()));
            latest = result;
            return result;
        }

        private C client() {
            if (client == null) {
                try {
                    client = factory.get();
                } catch (RuntimeException e) {
                    throw RegistryFailures.unavailable(channel, e);
                }
            }
            return client;
        }

        synchronized void end() {
            if (latest != null) {
                latest.cancel(true);
            }
            if (!thread.isShutdown()) {
                thread.execute(this::closeClient);
                thread.shutdown();
            }
        }

        private void closeClient() {
            try {
                if (client != null) {
                    client.close();
                }
            } catch (Exception e) {
                LOGGER.log(System.Logger.Level.DEBUG, "A serializer or deserializer did not close cleanly.", e);
            }
        }
    }
}
