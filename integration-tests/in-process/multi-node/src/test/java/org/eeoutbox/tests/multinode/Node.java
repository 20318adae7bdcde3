package org.eeoutbox.tests.multinode;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.ejb.BeanParts;
import org.eeoutbox.relay.engine.BrokerDestination;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.node.Host;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.spi.OutboxStore;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** A running node, which is its own host. What it publishes to a broker comes back to its own consumers. */
final class Node implements Host, AutoCloseable {

    static final int SHARDS = 2;
    static final String SOURCE = "/shop";
    static final Duration SHORT_LEASE = Duration.ofMillis(300);

    /** For the nodes that start from now on. */
    static volatile Duration lease = SHORT_LEASE;

    final Link link;
    final List<OutboxEvent> sentToBroker = new CopyOnWriteArrayList<>();

    private final AtomicInteger ticks = new AtomicInteger();
    private final AtomicLong skippedNanos = new AtomicLong();
    private final Application application;
    private final ScheduledExecutorService heartbeat = Executors.newSingleThreadScheduledExecutor(this);
    private final ScheduledExecutorService reports = Executors.newSingleThreadScheduledExecutor(this);
    private final DataSource source;
    private final ChannelExtension plan;
    private final org.eeoutbox.relay.node.Node node;
    private final CompletableFuture<Void> subscribed = new CompletableFuture<>();
    private Subscriber<? super Message<?>> subscriber;
    private volatile boolean beats;

    /** What the broker answers to every send; null if it accepts them. */
    volatile Exception refusal;

    /** Stops the consumers' clock, unless it is null. */
    volatile Long frozenAt;

    /** The link may be cut already. It has no heartbeats until {@link #startHeartbeats}. */
    Node(Application application, DataSource source, boolean subscribes, Link link) {
        this.link = link;
        this.application = application;
        this.source = source;
        plan = application.call(
                () -> application.beans().select(ChannelExtension.class).get());
        link.enter();
        try {
            node = application.call(
                    () -> org.eeoutbox.relay.node.Node.start(new BeanParts(plan, application.beans()), this));
        } finally {
            new Link().enter();
        }
        if (subscribes) {
            node.delivery()
                    .orElseThrow()
                    .subscribe("orders", (org.reactivestreams.Publisher<Message<?>>) this::subscribe, message -> null);
        }
        node.startConsumers();
        var _ = heartbeat.scheduleWithFixedDelay(this::tick, 0, 20, TimeUnit.MILLISECONDS);
    }

    @Override
    public OutboxStore store(Supplier<OutboxStore> bean) {
        return new JdbcOutboxStore(
                source, application.beans().select(Schema.class).get(), SHARDS, true);
    }

    @Override
    public Destinations destinations(Destinations planned) {
        BrokerDestination broker = this::send;
        return new Destinations(
                channel -> plan.bound(channel).isPresent()
                        ? broker
                        : planned.byChannel().apply(channel),
                planned.consumers(),
                planned.types(),
                planned.namesWithoutInbox(),
                planned.whyKept());
    }

    @Override
    public boolean hasIncomingConnectors() {
        return false;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime() + skippedNanos.get();
    }

    @Override
    public long consumerNanoTime() {
        Long frozen = frozenAt;
        return frozen == null ? nanoTime() : frozen;
    }

    @Override
    public Duration nodeListLease() {
        return lease;
    }

    /** Lets its clock jump ahead, which also ages the running calls. */
    void advance(Duration time) {
        skippedNanos.addAndGet(time.toNanos());
    }

    private void tick() {
        if (beats) {
            node.tick();
        }
        ticks.incrementAndGet();
    }

    /** From now on it writes its report, on a thread of its own as on a server. */
    void startReports() {
        var _ = reports.scheduleWithFixedDelay(node::report, 0, 100, TimeUnit.MILLISECONDS);
    }

    /** Lets a report's interval pass, and waits for the report. */
    void report() {
        advance(Liveness.NODE_RENEWAL);
        CompletableFuture.runAsync(node::report, reports).join();
    }

    /** From now on it learns of a pause only if a delivery asks for it. */
    void stopHeartbeats() {
        beats = false;
        awaitHeartbeats(2);
    }

    void startHeartbeats() {
        beats = true;
    }

    void awaitHeartbeats(int count) {
        int wanted = ticks.get() + count;
        Deployed.eventually(() -> ticks.get() >= wanted);
    }

    DeliveryEngine engine() {
        return node.delivery().orElseThrow();
    }

    boolean isPaused(String consumer) {
        return node.delivery().orElseThrow().pauses().isPaused("orders", consumer);
    }

    private void subscribe(Subscriber<? super Message<?>> consumers) {
        subscriber = consumers;
        consumers.onSubscribe(new Subscription() {
            @Override
            public void request(long count) {}

            @Override
            public void cancel() {}
        });
        subscribed.complete(null);
    }

    /** The consumers' ack stands for the broker's, so that an event in the history has been consumed. */
    private CompletionStage<Void> send(OutboxEvent event) {
        Exception failure = refusal;
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        sentToBroker.add(event);
        return receive(Envelope.of(event, SOURCE));
    }

    synchronized CompletableFuture<Void> receive(Envelope event) {
        subscribed.join(); // The subscription begins on another thread.
        Received message = new Received(event, new CompletableFuture<>());
        subscriber.onNext(message);
        return message.acked();
    }

    void endStream() {
        subscribed.join();
        subscriber.onError(new IllegalStateException("The client has failed."));
    }

    private record Received(Envelope envelope, CompletableFuture<Void> acked)
            implements Message<Object>, Envelope.Carrier {

        @Override
        public Object getPayload() {
            return envelope.payload();
        }

        @Override
        public CompletionStage<Void> ack() {
            acked.complete(null);
            return acked;
        }
    }

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = new Thread(() -> {
            link.enter();
            task.run();
        });
        thread.setDaemon(true);
        thread.setContextClassLoader(application.loader());
        return thread;
    }

    @Override
    public void close() {
        close(Duration.ofSeconds(1));
    }

    void close(Duration grace) {
        reports.shutdown();
        stop(grace);
    }

    void stop(Duration grace) {
        heartbeat.shutdown();
        node.stop(grace);
    }
}
