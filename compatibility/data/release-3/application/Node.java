package org.eeoutbox.jpa.capture;

import jakarta.enterprise.inject.Instance;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.relay.engine.WorkerThreads;
import org.eeoutbox.spi.OutboxStore;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** The release's relay and delivery engine, wired as on a server. */
final class Node implements AutoCloseable {

    private final Map<String, Subscriber<? super Message<?>>> subscribers = new HashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final DeliveryEngine engine;
    private final Relay relay;

    Node(Instance<Object> beans) {
        ChannelExtension channels = beans.select(ChannelExtension.class).get();
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        WorkerThreads threads = task -> {
            Thread thread = new Thread(task);
            thread.setContextClassLoader(loader);
            return thread;
        };
        engine = channels.consumers().engine(beans, threads).orElseThrow();
        relay = new Relay(
                beans.select(OutboxStore.class).get(),
                engine.publisher(channels.publisher(beans)),
                channels.channels(),
                channels.settings().orElseThrow().relay(),
                new RelayRuntime(threads, System::nanoTime, Math::random, channels.classifier(beans), List.of()));
        relay.start();
        engine.start();
        timer.scheduleWithFixedDelay(relay::heartbeat, 0, 50, TimeUnit.MILLISECONDS);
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
        engine.subscribe(channel, (Subscriber<? super Message<?>> subscriber) -> {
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
        timer.shutdown();
        relay.stop(Duration.ofSeconds(30));
    }

    @Override
    public void close() {
        engine.stop(Duration.ofSeconds(30), () -> {});
    }
}
