package org.eeoutbox.relay.delivery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.engine.Publisher;

/**
 * Delivers the events of local channels in process, and passes the others on. Consumers have their own threads, so that
 * neither their transactions nor their delays touch a claim. Thread-safe.
 */
final class LocalPublisher implements Publisher {

    private final Publisher brokers;
    private final Map<String, ? extends Executor> threads;
    private final Handler<OutboxEvent> consumers;
    private final PoolProbe pool;
    private final Map<UUID, CompletableFuture<Void>> running = new ConcurrentHashMap<>();
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private volatile boolean stopping;

    LocalPublisher(
            Publisher brokers,
            Map<String, ? extends Executor> threads,
            Handler<OutboxEvent> consumers,
            PoolProbe pool) {
        this.brokers = brokers;
        this.threads = threads;
        this.consumers = consumers;
        this.pool = pool;
    }

    /** An event that is sent again after a timeout joins the delivery that is still running. */
    @Override
    public CompletionStage<Void> publish(OutboxEvent event) {
        Executor executor = threads.get(event.channel());
        if (executor == null) {
            return brokers.publish(event);
        }
        CompletableFuture<Void> result = new CompletableFuture<>();
        CompletableFuture<Void> earlier = running.putIfAbsent(event.id(), result);
        if (earlier != null) {
            return earlier;
        }
        executor.execute(() -> {
            Optional<Throwable> failure = consumers.attempt(event).map(this::blame);
            running.remove(event.id(), result);
            failure.ifPresentOrElse(result::completeExceptionally, () -> result.complete(null));
        });
        return result;
    }

    @Override
    public boolean pipelines(String channel) {
        return !isLocal(channel) && brokers.pipelines(channel);
    }

    @Override
    public List<CompletionStage<Void>> publishAll(List<OutboxEvent> events) {
        return brokers.publishAll(events);
    }

    @Override
    public CompletionStage<Void> replay(OutboxEvent event) {
        return isLocal(event.channel()) ? publish(event) : brokers.replay(event);
    }

    /** A consumer may have hidden the cause of its failure, so the database is probed too. */
    private Throwable blame(Throwable failure) {
        if (!Outages.caused(failure) && (stopping || !pool.isAvailable())) {
            return new OutboxStoreException(
                    "A consumer failed while "
                            + (stopping ? "the application was stopping." : "the database was unavailable."),
                    failure);
        }
        // The engine would take a bare one for its own send timeout.
        return failure instanceof TimeoutException ? new ExecutionException(failure) : failure;
    }

    /** From now on a failure costs its event no attempt: the consumer's beans may be gone. */
    void stopping() {
        stopping = true;
    }

    @Override
    public boolean isLocal(String channel) {
        return threads.containsKey(channel);
    }

    @Override
    public boolean needsConnection(String channel) {
        boolean exhausted = pool.isExhausted();
        if (exhausted) {
            ConsumerLog.POOL_EXHAUSTED.limited(limiter, channel, null, channel);
        }
        return exhausted;
    }

    @Override
    public void heartbeat() {
        brokers.heartbeat();
    }
}
