package org.eeoutbox.jpa.capture;

import jakarta.enterprise.inject.Instance;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.node.Host;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Hosts the release's own node, as a server does. */
final class Node implements Host, AutoCloseable {

    private final Map<String, Subscriber<? super Message<?>>> subscribers = new HashMap<>();
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final Instance<Object> beans;
    private ScheduledExecutorService timer;
    private org.eeoutbox.relay.node.Node node;
    private boolean claims = true;

    Node(Instance<Object> beans) {
        this.beans = beans;
        start();
    }

    private void start() {
        node = org.eeoutbox.relay.node.Node.start(beans.select(ChannelExtension.class).get(), beans, this);
        node.startConsumers();
        timer = Executors.newSingleThreadScheduledExecutor(this::newThread);
        timer.scheduleWithFixedDelay(node::tick, 0, 50, TimeUnit.MILLISECONDS);
    }

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = new Thread(task);
        thread.setContextClassLoader(loader);
        return thread;
    }

    @Override
    public OutboxStore store(Supplier<OutboxStore> bean) {
        return claims ? bean.get() : new Unclaimed(bean.get());
    }

    @Override
    public boolean hasIncomingConnectors() {
        return false;
    }

    /** Whether the node has read the consumer's pause. */
    boolean isPaused(String channel, String consumer) {
        return engine().pauses().isPaused(channel, consumer);
    }

    private DeliveryEngine engine() {
        return node.delivery().orElseThrow();
    }

    /** Offers a record as a connector does, and waits for its ack. */
    void receive(ConsumerRecord<?, byte[]> record) {
        CompletableFuture<Void> acked = new CompletableFuture<>();
        subscribers.computeIfAbsent(record.topic(), this::subscribe).onNext(new Message<>() {
            @Override
            public Object getPayload() {
                return record.value();
            }

            @Override
            public CompletionStage<Void> ack() {
                acked.complete(null);
                return acked;
            }

            @Override
            public <C> C unwrap(Class<C> type) {
                if (!type.isInstance(record)) {
                    throw new IllegalArgumentException("Not a " + type);
                }
                return type.cast(record);
            }
        });
        acked.orTimeout(1, TimeUnit.MINUTES).join();
    }

    /** One record at a time is in flight, so there is always demand. */
    private Subscriber<? super Message<?>> subscribe(String channel) {
        CompletableFuture<Subscriber<? super Message<?>>> subscribed = new CompletableFuture<>();
        engine().subscribe(channel, (Subscriber<? super Message<?>> subscriber) -> {
            subscriber.onSubscribe(new Subscription() {
                @Override
                public void request(long count) {}

                @Override
                public void cancel() {}
            });
            subscribed.complete(subscriber);
        });
        return subscribed.join();
    }

    /** From now on every row stays in its state. Records are still received. */
    void stopRelay() {
        close();
        subscribers.clear();
        claims = false;
        start();
    }

    @Override
    public void close() {
        timer.shutdown();
        node.stop(Duration.ofSeconds(30));
    }

    /** Tables in which the relay finds nothing to claim. */
    private record Unclaimed(OutboxStore tables) implements OutboxStore {
        @Override
        public void open(Set<String> channels) {
            tables.open(channels);
        }

        @Override
        public Set<ShardId> pending(Set<String> channels) {
            return Set.of();
        }

        @Override
        public Optional<Claim> claim(ShardId shard, Limits limits) {
            return Optional.empty();
        }

        @Override
        public int settle(ShardId shard, Outcome outcome) {
            return tables.settle(shard, outcome);
        }
    }
}
