package org.eeoutbox.relay.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.health.HealthExtension;
import org.eeoutbox.relay.node.Node;

/**
 * Starts the {@link Node} with the application, gives it the container's threads and timers, and stops it. Its transactions
 * are its own, also in the life-cycle methods, where a container would otherwise begin one around the relay's
 * connections. The singleton EJB is a subclass in the module that hosts the outbox. Not for use by applications.
 */
public abstract class RelayTimer {

    private final Map<String, Runnable> tasks = new ConcurrentHashMap<>();
    private final EarlyStop earlyStop = new EarlyStop();

    @Inject
    private ChannelExtension plan;

    @Inject
    @Any
    private Instance<Object> beans;

    @Inject
    private RunningNode running;

    @Inject
    private HealthExtension health;

    @Inject
    private MissingStartup startup;

    @Inject
    private HookExtension hooks;

    @Resource(lookup = "java:comp/DefaultManagedThreadFactory")
    private ManagedThreadFactory threads;

    @Resource(lookup = "java:comp/DefaultContextService")
    private ContextService contexts;

    // TomEE leaves the two above null. It creates its default resources for references that name none.
    @Resource
    private ManagedThreadFactory unnamedThreads;

    @Resource
    private ContextService unnamedContexts;

    @Resource
    private TimerService timers;

    private Node node;

    /** For the container. */
    protected RelayTimer() {}

    @PostConstruct
    void start() {
        ManagedThreads host = new ManagedThreads(
                new DroppedThreads(threads == null ? unnamedThreads : threads, System::nanoTime),
                contexts == null ? unnamedContexts : contexts);
        running.holdConsumers();
        node = running.start(plan, beans, host, this::repeat);
        hooks.whenStarted(running::releaseConsumers);
        health.report(node::status);
        Executor inApplication = host.parts();
        earlyStop.register(timers, () -> inApplication.execute(node::stop));
    }

    private void repeat(String name, Runnable task, Duration first, Duration interval) {
        tasks.put(name, task);
        timers.createIntervalTimer(first.toMillis(), interval.toMillis(), new TimerConfig(name, false));
    }

    @Timeout
    void elapsed(Timer timer) {
        Tick.survive(() -> {
            startup.replaceIfOverdue(System.nanoTime());
            if (hooks.tick(System.nanoTime())) {
                running.assumeStarted();
            }
            tasks.get(timer.getInfo()).run();
        });
    }

    @PreDestroy
    void stop() {
        earlyStop.remove();
        if (node != null) {
            node.stop();
        }
    }
}
