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
import org.eeoutbox.relay.engine.AdaptiveThrottle;
import org.eeoutbox.relay.engine.Backpressure;
import org.eeoutbox.relay.engine.PoolProbe;
import org.eeoutbox.relay.engine.Publisher;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.relay.stores.ListedStores;
import org.eeoutbox.relay.stores.StoreRelays;
import org.eeoutbox.relay.stores.StoreRuntime;
import org.eeoutbox.spi.ExternalReader;
import org.eeoutbox.spi.Housekeeping;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.RelayMode;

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
    private Relay relay;
    private Optional<ListedStores> listed = Optional.empty();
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
            startRelayAndTimers();
            delivery.ifPresent(consumers::run);
        } catch (RuntimeException e) {
            listed.ifPresent(ListedStores::stop);
            delivery.ifPresent(engine -> engine.stop(Duration.ZERO, () -> {}));
            throw e;
        }
    }

    private void startRelayAndTimers() {
        if (channels.settings().isEmpty()) {
            watch.withoutRelay();
            if (channels.mode() == RelayMode.EXTERNAL) {
                repeat(READER, READER_MILLIS, READER_MILLIS);
            } else {
                startListedStores(Optional.empty());
            }
        } else if (channels.channels().isEmpty()) {
            RelayLog.NO_CHANNELS.log();
            watch.withoutRelay();
            startListedStores(Optional.empty());
        } else {
            RelaySettings settings = channels.settings().get();
            startRelay(settings);
            long millis = settings.heartbeat().toMillis();
            repeat(HEARTBEAT, millis, millis);
        }
        repeat(RETENTION, 1_000, RETENTION_MILLIS);
    }

    private void repeat(String name, long first, long interval) {
        timers.createIntervalTimer(first, interval, new TimerConfig(name, false));
    }

    /** Payara finds the method above by its name alone, so this one has another. */
    private void startRelay(RelaySettings settings) {
        stopGrace = settings.stopGrace();
        OutboxStore store = store();
        ManagedThreads managed = new ManagedThreads(threads, contexts);
        AdaptiveThrottle throttle = new AdaptiveThrottle(System::nanoTime);
        PoolProbe pool = PoolProbe.of(store, managed, System::nanoTime);
        Publisher brokers = channels.publisher(beans);
        relay = new Relay(
                store,
                delivery.map(engine -> engine.publisher(brokers)).orElse(brokers),
                channels.channels(),
                settings.relay(),
                new RelayRuntime(
                        managed,
                        System::nanoTime,
                        () -> ThreadLocalRandom.current().nextDouble(),
                        channels.classifier(beans),
                        watch.over(channels, settings, threads, throttle),
                        new Backpressure(throttle, pool::isExhausted)));
        try {
            relay.start();
        } catch (RuntimeException e) {
            // Nobody will call stop(), and on some servers the metrics outlive the application.
            watch.end();
            throw e;
        }
        commits.connect(relay);
        if (settings.throttle()) {
            commits.reportTo(throttle);
        }
        RelayLog.STARTED.log(channels.channels(), settings.relay());
        startListedStores(Optional.of(new StoreRelays(
                relay,
                each -> delivery.map(engine -> engine.publisher(brokers, each)).orElse(brokers),
                each -> delivery.ifPresent(engine -> engine.forget(each)),
                watch::over,
                settings.throttle())));
    }

    /** Only an application with a Tenants bean can list any. */
    private void startListedStores(Optional<StoreRelays> relays) {
        Instance<Stores> bean = beans.select(Stores.class);
        if (!bean.isResolvable() || bean.get().tenants().isEmpty()) {
            return;
        }
        Optional<RelaySettings> settings = channels.settings();
        ListedStores all = new ListedStores(
                bean.get()::refresh,
                relays,
                this::clean,
                new StoreRuntime(
                        threads,
                        System::nanoTime,
                        settings.map(RelaySettings::heartbeat).orElse(Duration.ofSeconds(1)),
                        settings.flatMap(RelaySettings::idlePoll),
                        stopGrace));
        listed = Optional.of(all);
        watch.include(all, bean.get()::isListKnown);
        commits.connectListed(all);
        all.start();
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
                watch.beat(relay::heartbeat);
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
        if (relay != null || channels.mode() == RelayMode.EXTERNAL || watch.hasConsumers()) {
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

    /** The listed stores stop the default store's relay with theirs, within one grace period. */
    private void stopRelay() {
        if (relay == null) {
            listed.ifPresent(ListedStores::stop);
            return;
        }
        commits.connect(null);
        listed.ifPresentOrElse(ListedStores::stop, () -> relay.stop(stopGrace));
        RelayLog.STOPPED.log();
    }
}
