package org.eeoutbox.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.Proxies;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Step;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.jspecify.annotations.Nullable;

/** One life of a node: its threads and its link to the database. Thread-safe. */
final class Node {

    /** The relay's clock runs so much faster, so that a call of a tenth of a second outlasts its claim. */
    private static final int SPEED = 10;

    private static final long ORIGIN = System.nanoTime();
    private static final ThreadLocal<@Nullable Node> CURRENT = new ThreadLocal<>();

    final Link link = new Link();
    private final String name;
    private final World world;
    private final Application application;
    private volatile org.eeoutbox.relay.node.@Nullable Node running;
    private final Step life;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Map<UUID, Step> lastSends = new ConcurrentHashMap<>();
    private final Semaphore polls = new Semaphore(0);
    private volatile boolean stopped;

    Node(String name, World world, Set<Consumer> consumers) {
        this.name = name;
        this.world = world;
        this.application = world.site().application(world.settings(), consumers);
        life = world.history().step(Step.Kind.NODE).on(name).with(consumers).begin();
    }

    static Node current() {
        return requireNonNull(CURRENT.get());
    }

    void start(Broker broker) {
        var node = new SimulatedHost(
                        application,
                        world.site().source(),
                        this::newThread,
                        this::recording,
                        () -> (System.nanoTime() - ORIGIN) * SPEED,
                        world.conditions().clock()::nanoTime,
                        SimulatedHost.SHORT_LEASE)
                .start();
        running = node;
        if (!world.settings().local()) {
            node.delivery().orElseThrow().subscribe(Settings.CHANNEL, broker.join(name), message -> null);
        }
        node.startConsumers();
        newThread(this::pollWhenAsked).start();
    }

    String name() {
        return name;
    }

    private Thread newThread(Runnable task) {
        Thread thread =
                new Thread(
                        () -> {
                            CURRENT.set(this);
                            link.enter();
                            task.run();
                        },
                        "seed-" + world.seed() + "-" + name) {
                    // An interrupt is how a timeout shows.
                    @Override
                    public void interrupt() {
                        if (!equals(Thread.currentThread())) {
                            world.history().step(Step.Kind.INTERRUPT).on(name).begin(this);
                        }
                        super.interrupt();
                    }
                };
        thread.setDaemon(true);
        thread.setContextClassLoader(application.loader());
        threads.add(thread);
        return thread;
    }

    void call(Consumer consumer, String payload, EventMetadata metadata) throws InterruptedException {
        world.calls().call(step(Step.Kind.CALL, consumer, payload, metadata), consumer, payload, metadata);
    }

    /** Returns what the invocation must run when it ends. The clock keeps running if an outage affects it. */
    Runnable beginInvocation(Consumer consumer, String payload) {
        Service.Outage outage = world.service().outage();
        return outage != null && outage.affects(consumer, world.tables().event(payload))
                ? () -> {}
                : world.conditions().clock().beginCall();
    }

    /** Describes a call on this node. */
    Step step(Step.Kind kind, Consumer consumer, String payload, EventMetadata metadata) {
        UUID request = Beans.Recorder.request();
        boolean fromCopy = request != null
                || Stream.of("outbox.method", "outbox.taken-by", "outbox.unknown-to")
                        .anyMatch(header -> metadata.header(header).isPresent());
        return world.history()
                .step(kind)
                .on(name)
                .of(world.tables().event(payload))
                .consumer(consumer)
                .as(Beans.ShopTenants.name())
                .request(request)
                .fromCopy(fromCopy);
    }

    boolean knows(String tenant) {
        return world.conditions().exists(tenant);
    }

    /** Lets the relay poll, on a thread of the node. */
    void poll() {
        polls.release();
    }

    private void pollWhenAsked() {
        while (!stopped) {
            polls.acquireUninterruptibly();
            polls.drainPermits();
            requireNonNull(running).tick();
        }
    }

    /** As this node has last read it; empty if it does not have the consumer. */
    Optional<Boolean> isPaused(Consumer consumer) {
        DeliveryEngine engine = requireNonNull(running).delivery().orElseThrow();
        return Optional.of(Beans.nameOf(consumer))
                .filter(engine.consumers().getOrDefault(Settings.CHANNEL, List.of())::contains)
                .map(own -> engine.pauses().isPaused(Settings.CHANNEL, own));
    }

    /** Whether this node has sent a row and awaits the result. */
    boolean isDelivering(UUID row) {
        Step send = lastSends.get(row);
        return send != null && send.isOpen();
    }

    /** A call that ignores the interrupt outlives this. A run that is over has ended its nodes in order. */
    void stop(Duration grace, boolean runIsOver) {
        life.end(runIsOver ? Step.Result.OK : Step.Result.FAILED);
        stopped = true;
        poll();
        Optional.ofNullable(running).ifPresent(node -> node.stop(grace));
    }

    /** Where its threads are, for a run that does not end. */
    String stacks() {
        return threads.stream()
                .filter(Thread::isAlive)
                .map(thread -> "\n  " + name + " " + thread.getState() + " "
                        + Stream.of(thread.getStackTrace())
                                .filter(frame -> !frame.getClassName().matches("(java|jdk)\\..*"))
                                .limit(12)
                                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                                .toList())
                .collect(Collectors.joining());
    }

    boolean hasThreads() {
        return threads.stream().anyMatch(Thread::isAlive);
    }

    /** Records the rows that the relay hands to the consumers. */
    private Destinations recording(Destinations destinations) {
        return new Destinations(
                channel -> recording(channel, destinations.byChannel().apply(channel)),
                destinations.consumers(),
                destinations.whyKept());
    }

    private Destination recording(String channel, Destination destination) {
        return Proxies.of(Destination.class, (method, arguments) -> switch (method.getName()) {
            case "open" ->
                recording((Destination.Sends) requireNonNull(Proxies.forward(destination, method, arguments)));
            case "capacity" ->
                world.conditions().isStalled() && Tables.consumer(channel) != null ? 0 : destination.capacity();
            default -> Proxies.forward(destination, method, arguments);
        });
    }

    private Destination.Sends recording(Destination.Sends sends) {
        return new Destination.Sends() {
            @Override
            public void send(Claimed claimed, java.util.function.Consumer<SendResult> result) {
                Step step = beginSend(claimed.isReplay() ? Step.Kind.RESEND : Step.Kind.SEND, claimed.event());
                step.diverted(claimed.attempts() == 0
                        && !claimed.errorKind().orElse("").equals("first-call-failed")
                        && "none".equals(claimed.event().message().headers().get("outbox.failure")));
                sends.send(claimed, ended -> {
                    step.end(ended instanceof SendResult.Acked ? Step.Result.OK : Step.Result.FAILED);
                    result.accept(ended);
                });
            }

            @Override
            public void claimEnds() {
                sends.claimEnds();
            }
        };
    }

    private Step beginSend(Step.Kind kind, OutboxEvent row) {
        Step step = world.history()
                .step(kind)
                .on(name)
                .of(world.tables().event(new String(row.message().payload().orElseThrow(), UTF_8)))
                .consumer(Tables.consumer(row.channel()))
                .row(row.id())
                .request(row.message().headers().containsKey(Tables.REQUEST_HEADER) ? row.id() : null)
                .rowCreated(row.occurredAt())
                .begin();
        lastSends.put(row.id(), step);
        return step;
    }
}
