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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.host.ModuleStart;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.channel.RelaySettings;
import org.eeoutbox.relay.delivery.ConsumerRuntime;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.delivery.OwnTenants;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.relay.stores.StoreRelay;
import org.eeoutbox.relay.stores.StoreRelays;
import org.eeoutbox.relay.stores.StoreRunner;
import org.eeoutbox.relay.stores.StoreRuntime;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.ExternalReader;
import org.eeoutbox.spi.Housekeeping;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.RelayMode;
import org.eeoutbox.spi.Tenants;

/**
 * Starts the relay with the application, lets it look at the tables from time to time, and stops it. Its transactions
 * are its own, also in the life-cycle methods, where a container would otherwise begin one around the relay's
 * connections. The singleton EJB is a subclass in the module that hosts the outbox. Not for use by applications.
 */
public abstract class RelayTimer {

    private static final String HEARTBEAT = "outbox-heartbeat";
    private static final String RETENTION = "outbox-retention";
    private static final String READER = "outbox-reader";
    private static final long READER_MILLIS = 1_000;
    private static final long RETENTION_MILLIS = 60_000;

    @Inject
    private ChannelExtension channels;

    @Inject
    private Instance<OutboxStore> stores;

    @Inject
    @Any
    private Instance<Object> beans;

    @Inject
    private Instance<Housekeeping> housekeeping;

    @Inject
    private Instance<ExternalReader> reader;

    @Inject
    private CommitSignal commits;

    @Inject
    private Watch watch;

    @Inject
    private ConsumerRuntime consumers;

    @Resource(lookup = "java:comp/DefaultManagedThreadFactory")
    private ManagedThreadFactory threads;

    @Resource(lookup = "java:comp/DefaultContextService")
    private ContextService contexts;

    @Resource
    private TimerService timers;

    private final ReentrantLock cleaning = new ReentrantLock();
    private final ReentrantLock reading = new ReentrantLock();
    private final LogLimiter troubles = new LogLimiter(System::nanoTime);
    private Optional<StoreRunner> runner = Optional.empty();
    private boolean relays;
    private Optional<DeliveryEngine> delivery = Optional.empty();
    private Duration stopGrace = Duration.ofSeconds(10);

    /** For the container. */
    protected RelayTimer() {}

    /** Timers come last: on WildFly they outlive a bean that could not start, and each time make another one. */
    @PostConstruct
    void start() {
        beans.select(ModuleStart.class).forEach(ModuleStart::prepare);
        try {
            delivery = channels.consumers().engine(beans, new ManagedThreads(threads, contexts));
            delivery.ifPresent(engine -> channels.consumers().subscribe(engine, beans));
            delivery.ifPresent(watch::include);
            watch.includeIncoming(channels.consumers().incomingChannels());
            watch.includeIgnored(channels.ignoredKeys());
            startRelayAndTimers();
            delivery.ifPresent(consumers::run);
        } catch (RuntimeException e) {
            runner.ifPresent(StoreRunner::stop);
            delivery.ifPresent(engine -> engine.stop(Duration.ZERO, () -> {}));
            // Nobody will call stop(), and on some servers the metrics outlive the application.
            watch.end();
            throw e;
        }
    }

    private void startRelayAndTimers() {
        Optional<RelaySettings> settings = channels.settings();
        if (settings.isPresent() && channels.channels().isEmpty()) {
            RelayLog.NO_CHANNELS.log();
        }
        Optional<RelaySettings> relaying =
                settings.filter(any -> !channels.channels().isEmpty());
        relays = relaying.isPresent();
        stopGrace = relaying.map(RelaySettings::stopGrace).orElse(stopGrace);
        if (!relays) {
            watch.withoutRelay();
        }
        Duration heartbeat = settings.map(RelaySettings::heartbeat).orElse(Duration.ofSeconds(1));
        startRunner(
                relaying.map(this::relays),
                new StoreRuntime(
                        threads, System::nanoTime, heartbeat, settings.flatMap(RelaySettings::idlePoll), stopGrace));
        if (relays) {
            RelayLog.STARTED.log(channels.channels(), relaying.get().relay());
            repeat(HEARTBEAT, heartbeat.toMillis(), heartbeat.toMillis());
        } else if (channels.mode() == RelayMode.EXTERNAL) {
            repeat(READER, READER_MILLIS, READER_MILLIS);
        }
        repeat(RETENTION, 1_000, RETENTION_MILLIS);
    }

    private void repeat(String name, long first, long interval) {
        timers.createIntervalTimer(first, interval, new TimerConfig(name, false));
    }

    /** Payara finds the method above by its name alone, so this one has another. Only a Tenants bean can list stores. */
    private void startRunner(Optional<StoreRelays> parts, StoreRuntime runtime) {
        Optional<Stores> listing = beans.select(Stores.class).stream()
                .filter(bean ->
                        channels.mode() != RelayMode.EXTERNAL && bean.tenants().isPresent())
                .findFirst();
        StoreRunner all = new StoreRunner(listing.map(bean -> bean::refresh), parts, this::clean, runtime);
        runner = Optional.of(all);
        watch.include(all, () -> listing.map(Stores::isListKnown).orElse(true));
        all.start();
        commits.connect(all);
    }

    private StoreRelays relays(RelaySettings settings) {
        OutboxStore store = store();
        Instance<Backlog> backlog = beans.select(Backlog.class);
        Destinations brokers = channels.destinations(beans);
        return new StoreRelays(
                channels.channels(),
                settings.relay(),
                new RelayRuntime(
                        new ManagedThreads(threads, contexts),
                        System::nanoTime,
                        () -> ThreadLocalRandom.current().nextDouble(),
                        channels.classifier(beans),
                        List.of()),
                new StoreRelay.Endpoints(
                        Tenants.DEFAULT_STORE,
                        store,
                        backlog.isResolvable() ? backlog.get() : any -> Map.of(),
                        delivery.map(engine -> engine.destinations(brokers)).orElse(brokers)),
                each -> OwnTenants.only(
                        delivery.map(engine -> engine.destinations(brokers, each))
                                .orElse(brokers),
                        each,
                        beans),
                each -> delivery.ifPresent(engine -> engine.forget(each)),
                figures -> watch.over(figures, channels, settings, threads),
                settings.throttle());
    }

    private OutboxStore store() {
        if (!stores.isResolvable()) {
            throw new OutboxConfigurationException(
                    stores.isUnsatisfied()
                            ? "The relay has no outbox tables to read: add outbox-jpa to the application," + " or set '"
                                    + RelayMode.KEY + "' to 'off'."
                            : "The relay finds more than one bean of type " + OutboxStore.class.getName()
                                    + ": keep only one.");
        }
        return stores.get();
    }

    @Timeout
    void elapsed(Timer timer) {
        Tick.survive(() -> {
            if (HEARTBEAT.equals(timer.getInfo())) {
                runner.ifPresent(watch::beat);
            } else if (READER.equals(timer.getInfo())) {
                alone(reading, () -> reader.forEach(ExternalReader::follow));
            } else {
                watch.showConsumers();
                alone(cleaning, () -> housekeeping.forEach(this::clean));
            }
        });
    }

    /** A server that only stores events leaves old rows to others, and may have no right to remove any. */
    private void clean(Housekeeping retention) {
        if (relays || channels.mode() == RelayMode.EXTERNAL || watch.hasConsumers()) {
            retention.run();
        } else {
            retention.renew();
        }
    }

    /** Unless the last time has not ended yet. */
    private void alone(ReentrantLock lock, Runnable work) {
        if (!lock.tryLock()) {
            return;
        }
        try {
            work.run();
        } catch (OutboxException e) {
            String more = troubles.admit(e.getClass().getName());
            if (more != null) {
                RelayLog.RETENTION_FAILED.log(e, e.getMessage() + more);
            }
        } finally {
            lock.unlock();
        }
    }

    @PreDestroy
    void stop() {
        delivery.ifPresentOrElse(engine -> engine.stop(stopGrace, this::stopRelay), this::stopRelay);
        watch.end();
    }

    private void stopRelay() {
        commits.connect(null);
        runner.ifPresent(StoreRunner::stop);
        if (relays) {
            RelayLog.STOPPED.log();
        }
    }
}
