package org.eeoutbox.tests.delivery;

import static org.awaitility.Awaitility.await;

import jakarta.enterprise.inject.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.delivery.OwnTenants;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.relay.engine.WorkerThreads;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Runs relays and delivery engines in the background, wired as on a server, on the tables of one test application. */
final class Nodes implements AutoCloseable {

    /** The delivery engine and the relay of one node. */
    final class Node {
        final DeliveryEngine engine;
        final Relay relay;

        /** How often it has polled. */
        final AtomicInteger polls = new AtomicInteger();

        private final ChannelExtension channels =
                beans.select(ChannelExtension.class).get();
        private final WorkerThreads threads;
        private final Map<Store, Relay> listed = new ConcurrentHashMap<>();

        private Node() {
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            threads = task -> {
                Thread thread = daemon(task);
                thread.setContextClassLoader(loader);
                return thread;
            };
            engine = channels.consumers().engine(beans, threads).orElseThrow();
            relay = start(beans.select(OutboxStore.class).get(), engine.destinations(channels.destinations(beans)));
            engine.start();
        }

        /** Starts the relay of a listed store. */
        void serve(Store store) {
            store.check();
            listed.put(
                    store,
                    start(
                            store.outbox(),
                            OwnTenants.only(engine.destinations(channels.destinations(beans), store), store, beans)));
        }

        /** Polls the listed stores once. The timer does not, since one of them may hang. */
        void pollListed() {
            listed.values().forEach(Relay::heartbeat);
        }

        /** Waits for its calls, whose rows would otherwise stay reserved for 20 seconds. */
        void forget(Store store) {
            listed.remove(store).stop(Duration.ofMinutes(1));
            engine.forget(store);
        }

        private Relay start(OutboxStore store, Destinations destinations) {
            RelayListener listener = new RelayListener() {
                @Override
                public void looked(Set<ShardId> pending) {
                    polls.incrementAndGet();
                }

                @Override
                public void paused(String channel, Duration delay, Throwable cause) {
                    unavailable.add(channel);
                }
            };
            Relay created = new Relay(
                    store,
                    destinations,
                    channels.channels(),
                    channels.settings().orElseThrow().relay(),
                    new RelayRuntime(
                            threads, System::nanoTime, Math::random, channels.classifier(beans), List.of(listener)));
            created.start();
            return created;
        }

        /** Offers events as a connector does, and returns the ids of those that have been acked. */
        List<String> receive(String channel, List<Envelope> events) {
            List<String> acked = new CopyOnWriteArrayList<>();
            Queue<Envelope> remaining = new ConcurrentLinkedQueue<>(events);
            engine.subscribe(
                    channel,
                    (Subscriber<? super Message<?>> subscriber) -> subscriber.onSubscribe(new Subscription() {
                        @Override
                        public void request(long count) {
                            Optional.ofNullable(remaining.poll())
                                    .ifPresent(event -> subscriber.onNext(message(event, acked)));
                        }

                        @Override
                        public void cancel() {}
                    }));
            return acked;
        }

        void stop() {
            running.remove(this);
            listed.keySet().forEach(this::forget);
            engine.stop(Duration.ZERO, () -> relay.stop(Duration.ZERO));
        }
    }

    /** The channels that a relay has reported as unavailable. */
    final Set<String> unavailable = ConcurrentHashMap.newKeySet();

    private final Instance<Object> beans;
    private final List<Node> running = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> heartbeat;

    Nodes(Instance<Object> beans) {
        this.beans = beans;
        heartbeat = timer.scheduleWithFixedDelay(
                () -> running.forEach(node -> node.relay.heartbeat()), 0, 50, TimeUnit.MILLISECONDS);
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .pollInSameThread();
    }

    /** From now on relays work only when they are woken. */
    void stopPolling() {
        heartbeat.cancel(false);
    }

    Node start() {
        Node node = new Node();
        running.add(node);
        return node;
    }

    private static Message<Object> message(Envelope event, List<String> acked) {
        return new Message<>() {
            @Override
            public Object getPayload() {
                return event.payload();
            }

            @Override
            public CompletionStage<Void> ack() {
                acked.add(event.metadata().attribute("id").orElse("foreign"));
                return CompletableFuture.completedStage(null);
            }

            @Override
            public <C> C unwrap(Class<C> type) {
                return type.cast(event.metadata());
            }
        };
    }

    @Override
    public void close() {
        heartbeat.cancel(false);
        timer.shutdown();
        running.forEach(Node::stop);
    }

    static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "outbox-test");
        thread.setDaemon(true);
        return thread;
    }
}
