package org.eeoutbox.simulation;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.oracle.Consumer;
import org.jspecify.annotations.Nullable;

/** One node of a {@link ReleaseRun}, from its start to its stop or its kill. Thread-safe. */
final class ReleaseNode {

    private static final ThreadLocal<@Nullable ReleaseNode> CURRENT = new ThreadLocal<>();

    final String name;
    final Set<ReleasedMethod> methods;
    private final ReleaseShop shop;
    private final Application application;
    private final Link link = new Link();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final org.eeoutbox.relay.node.Node node;

    /** Starts a node of the shop, or of the worker, which is another application on the same tables. */
    ReleaseNode(String name, Set<ReleasedMethod> methods, ReleaseShop shop, boolean worker) {
        this.name = name;
        this.methods = methods;
        this.shop = shop;
        application = shop.application(methods, worker);
        node = new SimulatedHost(
                        application,
                        shop.site.source(),
                        this::newThread,
                        UnaryOperator.identity(),
                        System::nanoTime,
                        System::nanoTime,
                        SimulatedHost.SHORT_LEASE)
                .start();
        if (!shop.local) {
            node.delivery().orElseThrow().subscribe(Settings.CHANNEL, shop.broker.join(name), message -> null);
        }
        node.startConsumers();
        runOnOwnThread(node::report);
    }

    static ReleaseNode current() {
        return requireNonNull(CURRENT.get());
    }

    UUID id() {
        return node.delivery().orElseThrow().heartbeat().nodeId();
    }

    void call(Consumer consumer, String payload) {
        shop.call(name, consumer, payload);
    }

    void tick() {
        runOnOwnThread(node::tick);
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
