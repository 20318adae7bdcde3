package org.eeoutbox.quarkus.internal;

import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.eeoutbox.relay.ejb.RunningNode;
import org.eeoutbox.relay.ejb.Tick;
import org.eeoutbox.relay.node.Node;
import org.jspecify.annotations.Nullable;

/** Starts the {@link Node} with the application, gives it threads and a timer, and stops it, also before a reload in dev mode. */
@Singleton
public class QuarkusRelay {

    /** Tells the outbox's beans what a server tells them by initializing the application context. */
    private record Initialization() {}

    private final QuarkusDiscovery discovery;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    /** Retention and the report must not delay the heartbeat, so each has a thread. */
    private final ScheduledExecutorService timer =
            Executors.newScheduledThreadPool(3, work -> thread(work, "outbox-timer"));

    private volatile @Nullable Node node;

    QuarkusRelay(QuarkusDiscovery discovery) {
        this.discovery = discovery;
    }

    /** Before the application's own observers, which may fire, and before Quarkus's messaging. */
    void deploy(
            @Observes @Priority(Integer.MIN_VALUE) StartupEvent event,
            EntityManagerFactory unit,
            QuarkusCapture capture,
            @OutboxOnly Event<Object> initialized) {
        DetachOtherThreads.install();
        discovery.deploy(unit);
        initialized.fire(new Initialization());
        capture.connect(discovery.capture);
    }

    /** After the checks of the tables. */
    void start(
            @Observes @Priority(Integer.MAX_VALUE - 1) StartupEvent event,
            @Any Instance<Object> beans,
            RunningNode running) {
        running.holdConsumers();
        node = running.start(discovery.channels, beans, work -> thread(work, "outbox"), this::repeat);
    }

    /** After the application's own observers. Unlike Weld, Quarkus orders extreme priorities correctly. */
    void startConsumers(@Observes @Priority(Integer.MAX_VALUE) StartupEvent event, RunningNode running) {
        running.releaseConsumers();
    }

    @SuppressWarnings({"FutureReturnValueIgnored", "UnusedVariable"}) // The work lets nothing out, and needs no name.
    private void repeat(String name, Runnable work, Duration first, Duration interval) {
        timer.scheduleWithFixedDelay(
                () -> Tick.survive(work), first.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Thread thread(Runnable work, String name) {
        Thread thread = new Thread(work, name);
        thread.setContextClassLoader(loader);
        // A consumer that hangs must not keep the JVM alive.
        thread.setDaemon(true);
        return thread;
    }

    /** Before the application's own observers, which may close what its consumers use. */
    void stop(@Observes @Priority(Integer.MIN_VALUE) ShutdownEvent event) {
        timer.shutdown();
        Node running = node;
        if (running != null) {
            running.stop();
        }
        discovery.channels.closeChannels();
    }
}
