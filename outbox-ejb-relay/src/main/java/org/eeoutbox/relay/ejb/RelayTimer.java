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
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.eeoutbox.internal.host.ApplicationServer;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.health.HealthExtension;
import org.eeoutbox.relay.node.Node;
import org.eeoutbox.spi.Tracing;

/**
 * Starts the {@link Node} with the application, gives it the container's threads and timers, and stops it. Its transactions
 * are its own, also in the life-cycle methods, where a container would otherwise begin one around the relay's
 * connections. The singleton EJB is a subclass in the module that hosts the outbox. Not for use by applications.
 */
public abstract class RelayTimer {

    private final Map<String, TimedWork> tasks = new ConcurrentHashMap<>();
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

    /** Payara 7 exports two traces for each timeout, so a managed thread takes over once the application has started. */
    private boolean serverTracesTimers;

    /** For the container. */
    protected RelayTimer() {}

    @PostConstruct
    void start() {
        ManagedThreads host = new ManagedThreads(
                new DroppedThreads(threads == null ? unnamedThreads : threads, System::nanoTime),
                contexts == null ? unnamedContexts : contexts);
        serverTracesTimers = ApplicationServer.GLASSFISH_OR_PAYARA.isCurrent() && Tracing.isOn(RelayTimer.class);
        running.holdConsumers();
        ServerTimers serverTimers = new ServerTimers(host);
        node = running.start(plan, beans, host, serverTimers);
        tasks.values().forEach(task -> serverTimers.standInWhileLate(node, task));
        hooks.whenStarted(running::releaseConsumers);
        health.report(node::status);
        Executor inApplication = host.parts();
        earlyStop.register(timers, () -> inApplication.execute(node::stop));
    }

    @Timeout
    void elapsed(Timer timer) {
        Tick.survive(() -> {
            endOverdueStart();
            TimedWork task = tasks.get(timer.getInfo());
            task.timerFired();
            if (serverTracesTimers && running.hasApplicationStarted()) {
                timer.cancel();
                task.timerCancelled();
            }
        });
    }

    private void endOverdueStart() {
        startup.replaceIfOverdue(System.nanoTime());
        if (hooks.tick(System.nanoTime())) {
            running.assumeStarted();
        }
    }

    @PreDestroy
    void stop() {
        earlyStop.remove();
        if (node != null) {
            node.stop();
        }
    }

    private final class ServerTimers implements RunningNode.Timers {
        private final ManagedThreads host;

        ServerTimers(ManagedThreads host) {
            this.host = host;
        }

        @Override
        public void repeat(String name, Runnable task, Duration first, Duration interval) {
            tasks.put(name, new TimedWork(task, interval, System::nanoTime, InstantSource.system()));
            timers.createIntervalTimer(first.toMillis(), interval.toMillis(), new TimerConfig(name, false));
        }

        @Override
        public void repeatReport(Node started, Duration first, Duration interval) {
            repeatOnOwnThread(started, started::report, () -> true, first, interval);
        }

        /** Servers also hold timers back until the application has started, which is no reason to stand in. */
        void standInWhileLate(Node started, TimedWork task) {
            Runnable standIn = () -> {
                if (task.wasClockSetBack()) {
                    endOverdueStart();
                }
                if (running.hasApplicationStarted()) {
                    task.runUnlessRunning();
                }
            };
            repeatOnOwnThread(started, standIn, task::isTimerLate, task.interval(), task.interval());
        }

        /** Like the EJB's timers, it pauses while the server is suspended. */
        private void repeatOnOwnThread(
                Node started, Runnable task, BooleanSupplier needed, Duration first, Duration interval) {
            Executor inApplication = host.parts();
            SteadyTimer timer = new SteadyTimer(() -> {
                if (needed.getAsBoolean() && !host.isSuspended()) {
                    inApplication.execute(task);
                }
            });
            host.retrying()
                    .newThread(() -> timer.run(first, interval, started::awaitStop))
                    .start();
        }
    }
}
