package org.eeoutbox.tests.delivery;

import static org.awaitility.Awaitility.await;

import jakarta.enterprise.inject.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.logging.Filter;
import java.util.logging.Logger;
import org.awaitility.core.ConditionFactory;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.relay.StoreStatus.State;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.ejb.BeanParts;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.health.NodeStatus;
import org.eeoutbox.relay.node.Host;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Runs nodes in the background, on the tables of one test application. */
final class Nodes implements AutoCloseable {

    private static final Logger RELAY_LOG = Logger.getLogger("org.eeoutbox.relay");

    /** One node, which is its own host. It serves only the listed stores that the test names. */
    final class Node implements Host {
        final DeliveryEngine engine;

        /** How often it has polled. */
        final AtomicInteger polls = new AtomicInteger();

        private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
        private final List<Store> listed = new CopyOnWriteArrayList<>();
        private final boolean claims;
        private final org.eeoutbox.relay.node.Node node;

        private Node(boolean claims) {
            this.claims = claims;
            node = org.eeoutbox.relay.node.Node.start(
                    new BeanParts(beans.select(ChannelExtension.class).get(), beans), this);
            engine = node.delivery().orElseThrow();
            node.startConsumers();
        }

        @Override
        public Thread newThread(Runnable task) {
            Thread thread = daemon(task);
            thread.setContextClassLoader(loader);
            return thread;
        }

        @Override
        public long nanoTime() {
            return System.nanoTime() + skippedNanos.get();
        }

        @Override
        public long consumerNanoTime() {
            return frozenAt.orElseGet(System::nanoTime) + skippedNanos.get();
        }

        @Override
        public OutboxStore store(Supplier<OutboxStore> bean) {
            return claims ? tables.apply(bean.get()) : new Unclaimed(bean.get());
        }

        @Override
        public List<Store> listedStores(Stores stores) {
            return List.copyOf(listed);
        }

        @Override
        public boolean hasIncomingConnectors() {
            return false;
        }

        @Override
        public List<RelayListener> listeners() {
            return List.of(new RelayListener() {
                @Override
                public void looked(Set<ShardId> pending) {
                    polls.incrementAndGet();
                }

                @Override
                public void paused(String channel, Duration delay, Throwable cause) {
                    unavailable.add(channel);
                }
            });
        }

        NodeStatus status() {
            return node.status();
        }

        /** Waits until the node has checked and polled the store. */
        void serve(Store store) {
            listed.add(store);
            awaitState(store, State.AVAILABLE);
        }

        /** Has a listed store polled until it is in a state. */
        void awaitState(Store store, State state) {
            eventually().until(() -> {
                node.poll(store.name());
                return node.status().stores().listed().stream()
                        .anyMatch(each -> each.name().equals(store.name()) && each.state() == state);
            });
        }

        /** Waits for a slow call, and then for five rounds of the watchdog, which shows nothing of a call that it leaves alone. */
        void awaitWatchdog() {
            Duration seen = eventually()
                    .until(engine::slowCalls, calls -> !calls.isEmpty())
                    .get(0)
                    .elapsed();
            eventually()
                    .until(() -> engine.slowCalls().stream()
                            .anyMatch(call -> call.elapsed().minus(seen).toMillis() > 500));
        }

        /** Keeps the listed stores from being polled as rarely as idle ones. */
        void pollListed() {
            listed.forEach(store -> node.poll(store.name()));
        }

        /** Waits for its calls, whose rows would otherwise stay reserved for 20 seconds. */
        void forget(Store store) {
            AtomicBoolean removed = new AtomicBoolean();
            Filter previous = RELAY_LOG.getFilter();
            RELAY_LOG.setFilter(line -> {
                if (line.getMessage().contains("Store '" + store.name() + "' was removed")) {
                    removed.set(true);
                }
                return true;
            });
            try {
                listed.remove(store);
                eventually().until(() -> {
                    node.poll("unlisted"); // Makes it read the list again.
                    return removed.get();
                });
            } finally {
                RELAY_LOG.setFilter(previous);
            }
        }

        /** Offers events as a connector does, and returns the ids of those that have been acked. */
        List<String> receive(String channel, List<Envelope> events) {
            return receive(channel, events, null);
        }

        List<String> receive(String channel, List<Envelope> events, Assignment partition) {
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
                    }),
                    message -> partition);
            return acked;
        }

        void stop() {
            stop(Duration.ZERO);
        }

        void stop(Duration grace) {
            running.remove(this);
            listed.forEach(this::forget);
            node.stop(grace);
        }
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

    /** The channels that a relay has reported as unavailable. */
    final Set<String> unavailable = ConcurrentHashMap.newKeySet();

    /** What a node that starts from now on makes of the application's store. */
    volatile UnaryOperator<OutboxStore> tables = UnaryOperator.identity();

    private final Instance<Object> beans;
    private final AtomicLong skippedNanos = new AtomicLong();
    private volatile OptionalLong frozenAt = OptionalLong.empty();
    private final List<Node> running = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> heartbeat;

    Nodes(Instance<Object> beans) {
        this.beans = beans;
        heartbeat = timer.scheduleWithFixedDelay(
                () -> running.forEach(each -> each.node.tick()), 0, 50, TimeUnit.MILLISECONDS);
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(20))
                .pollInSameThread();
    }

    /**
     * Lets the clock of all nodes jump ahead, which they notice at their next tick. That also ages the calls that are running, so
     * call it when those have reached the state that the test is about. The rows wait by the database's clock; see
     * {@link #makeRetriesDue}.
     */
    void advance(Duration time) {
        skippedNanos.addAndGet(time.toNanos());
    }

    /** From now on, time passes for the consumers only by {@link #advance}. */
    void freezeConsumersClock() {
        frozenAt = OptionalLong.of(System.nanoTime());
    }

    /** For a consumer: blocks at a gate, and unless that is open, has already taken so long. */
    void hang(Semaphore gate, Duration time) throws InterruptedException {
        if (!gate.tryAcquire()) {
            advance(time);
            gate.acquire();
        }
    }

    /** The same for a call that goes on hanging after an interrupt, for the second after which it is abandoned and beyond. */
    void hangDespiteInterrupt(Semaphore gate, Duration time) {
        try {
            hang(gate, time);
        } catch (InterruptedException e) {
            advance(Duration.ofSeconds(1));
            gate.acquireUninterruptibly();
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the delays of the default store's rows that have failed or asked to wait. Reservations stay. */
    static void makeRetriesDue() {
        Effects.update("UPDATE outbox_waiting SET available_at = occurred_at"
                + " WHERE reason = 'retry' AND available_at > CURRENT_TIMESTAMP");
    }

    /** From now on relays work only when they are woken. */
    void stopPolling() {
        heartbeat.cancel(false);
    }

    Node start() {
        return start(true);
    }

    private Node start(boolean claims) {
        Node node = new Node(claims);
        running.add(node);
        return node;
    }

    /** A node that receives and parks, but delivers no parked event. */
    Node startWithoutRelay() {
        return start(false);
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
