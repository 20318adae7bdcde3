package org.eeoutbox.simulation;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.oracle.Consumer;
import org.jspecify.annotations.Nullable;

/** One node of a {@link ReleaseShop}, from its start to its stop or its kill. Thread-safe. */
final class ReleaseNode {

    private static final ThreadLocal<@Nullable ReleaseNode> CURRENT = new ThreadLocal<>();

    final String name;
    final Application application;
    private final ReleaseShop shop;
    private final BiConsumer<Consumer, String> calls;
    private final Link link = new Link();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final org.eeoutbox.relay.node.Node node;

    /** Starts a node. {@code calls} does the work of its consumers, given the payload. */
    ReleaseNode(
            String name,
            Application application,
            ReleaseShop shop,
            BiConsumer<Consumer, String> calls,
            LongSupplier nanoClock) {
        this.name = name;
        this.application = application;
        this.shop = shop;
        this.calls = calls;
        node = new SimulatedHost(
                        application,
                        shop.site.source(),
                        this::newThread,
                        UnaryOperator.identity(),
                        nanoClock,
                        nanoClock,
                        SimulatedHost.SHORT_LEASE)
                .start();
        if (!shop.local) {
            node.delivery().orElseThrow().subscribe(Settings.CHANNEL, shop.broker.join(name), message -> null);
        }
        node.startConsumers();
        report();
    }

    static ReleaseNode current() {
        return requireNonNull(CURRENT.get());
    }

    UUID id() {
        return node.delivery().orElseThrow().heartbeat().nodeId();
    }

    void call(Consumer consumer, String payload) {
        calls.accept(consumer, payload);
    }

    void tick() {
        runOnOwnThread(node::tick);
    }

    void report() {
        runOnOwnThread(node::report);
    }

    void stop(Duration grace) {
        runOnOwnThread(() -> node.stop(grace));
        shop.broker.leave(name);
    }

    /** Ends the node without its database and its broker, so that its row in outbox_node stays. */
    void kill() {
        link.setCut(true);
        shop.broker.leave(name);
        stop(Duration.ZERO);
    }

    boolean hasThreads() {
        return threads.stream().anyMatch(Thread::isAlive);
    }

    /** Whether each of its threads waits or has ended. */
    boolean isIdle() {
        return threads.stream()
                .map(Thread::getState)
                .noneMatch(state -> state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED);
    }

    private void runOnOwnThread(Runnable work) {
        CompletableFuture.runAsync(work, task -> newThread(task).start()).join();
    }

    private Thread newThread(Runnable task) {
        Thread thread = new Thread(
                () -> {
                    CURRENT.set(this);
                    link.enterWithNewThreads();
                    task.run();
                },
                name);
        thread.setDaemon(true);
        thread.setContextClassLoader(application.loader());
        threads.add(thread);
        return thread;
    }
}
