package org.eeoutbox.relay.engine;

import static org.eeoutbox.relay.engine.RelayFixture.CHANNEL;
import static org.eeoutbox.relay.engine.RelayFixture.SHARD;
import static org.eeoutbox.relay.engine.RelayFixture.eventually;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.stores.StoreRelay;
import org.eeoutbox.relay.stores.StoreRelays;
import org.eeoutbox.relay.stores.StoreRunner;
import org.eeoutbox.relay.stores.StoreRuntime;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A default store and listed ones. The clock stands still unless the test moves it, so no poll comes unasked. */
abstract class StoresFixture {

    private static final Logger LOGGER = Logger.getLogger("org.eeoutbox.relay");

    private static final CapturedEvents COMMIT = new CapturedEvents() {
        @Override
        public Set<ShardId> shards() {
            return Set.of(SHARD);
        }

        @Override
        public List<Captured> events() {
            return List.of();
        }
    };

    final AtomicLong now = new AtomicLong();
    final List<Store> listed = new CopyOnWriteArrayList<>();
    final List<Store> forgotten = new CopyOnWriteArrayList<>();
    final Set<Thread> threadCreators = ConcurrentHashMap.newKeySet();
    final Events events = new Events();
    final Tables first = new Tables("default");
    volatile Supplier<List<Store>> listing = () -> List.copyOf(listed);
    RelayConfig config = RelayFixture.CONFIG;
    Set<String> channels = Set.of(CHANNEL);
    boolean listsStores = true;
    Duration heartbeat = Duration.ofSeconds(1);
    Duration grace = Duration.ZERO;
    StoreRunner stores;
    volatile Thread supervisor;

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final Set<Thread> probeThreads = ConcurrentHashMap.newKeySet();
    private final AtomicInteger supervisorReadings = new AtomicInteger();
    private final CountDownLatch testEnded = new CountDownLatch(1);
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Handler log = new Handler() {
        @Override
        public void publish(LogRecord logged) {
            lines.add(logged.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    /** One store, with a broker that acks at once. */
    final class Tables implements Store {
        final InMemoryStore rows = new InMemoryStore(now::get);
        final Broker broker = Broker.confirming();
        final AtomicInteger checks = new AtomicInteger();
        final AtomicInteger cleanups = new AtomicInteger();
        final AtomicInteger renewals = new AtomicInteger();
        volatile BrokerDestination publisher = broker;
        volatile Runnable check = () -> {};
        volatile Runnable beforeReading = () -> {};
        volatile Optional<Long> dueAt = Optional.empty();
        volatile boolean available = true;
        private final String name;

        Tables(String name) {
            this.name = name;
        }

        StoreRelay.Endpoints endpoints(List<RelayListener> listeners) {
            return new StoreRelay.Endpoints(
                    rows,
                    Destinations.all(publisher),
                    StoreRelay.Figures.of(backlog(), Set.of(CHANNEL), now::get),
                    listeners);
        }

        void commit(String aggregate) {
            rows.append(SHARD, aggregate);
            wake();
        }

        void wake() {
            stores.committed(name, COMMIT);
        }

        int polls() {
            return rows.calls("pending");
        }

        StoreStatus status() {
            return stores.statuses().stream()
                    .filter(status -> status.name().equals(name))
                    .findFirst()
                    .orElse(new StoreStatus(name, StoreStatus.State.STARTING, Optional.empty(), Map.of()));
        }

        boolean is(StoreStatus.State state) {
            return status().state() == state;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public OutboxStore outbox() {
            return rows;
        }

        @Override
        public Backlog backlog() {
            return new Backlog() {
                @Override
                public Map<String, Standing> read(Set<String> channels) {
                    beforeReading.run();
                    return rows.read(channels);
                }

                @Override
                public Optional<Duration> untilDue(Set<String> channels) {
                    return dueAt.map(time -> Duration.ofNanos(Math.max(0, time - now.get())));
                }
            };
        }

        @Override
        public Housekeeping housekeeping() {
            return new Housekeeping() {
                @Override
                public void run() {
                    cleanups.incrementAndGet();
                }

                @Override
                public void renew() {
                    renewals.incrementAndGet();
                }
            };
        }

        @Override
        public Parking parking() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void check() {
            checks.incrementAndGet();
            check.run();
        }

        @Override
        public boolean isAvailable() {
            return available;
        }
    }

    @BeforeEach
    void listen() {
        LOGGER.setUseParentHandlers(false);
        LOGGER.addHandler(log);
    }

    @AfterEach
    void stop() {
        testEnded.countDown();
        stores.stop(grace);
        LOGGER.removeHandler(log);
        LOGGER.setUseParentHandlers(true);
    }

    Tables list(String name) {
        Tables tables = new Tables(name);
        listed.add(tables);
        return tables;
    }

    List<Tables> list(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> list(prefix + i)).toList();
    }

    void start() {
        start(
                Optional.of(new StoreRelays(
                        channels,
                        config,
                        new RelayRuntime(
                                this::thread, now::get, () -> 0.5, (event, cause) -> Trouble.CHANNEL, List.of()),
                        first.endpoints(List.of()),
                        store -> ((Tables) store).endpoints(List.of(events)),
                        forgotten::add,
                        true,
                        new BacklogShare(BacklogShare.ALL))),
                Housekeeping::run);
    }

    void start(Optional<StoreRelays> relays, Consumer<Housekeeping> retention) {
        StoreRuntime runtime = new StoreRuntime(
                work -> {
                    Thread thread = thread(work);
                    supervisor = supervisor == null ? thread : supervisor;
                    return thread;
                },
                () -> {
                    if (Thread.currentThread().equals(supervisor)) {
                        supervisorReadings.incrementAndGet();
                    }
                    return now.get();
                },
                heartbeat,
                Optional.empty(),
                grace);
        stores = new StoreRunner(
                listsStores ? Optional.of(() -> listing.get()) : Optional.empty(),
                store -> retention.accept(store.housekeeping()),
                runtime);
        stores.start(relays);
    }

    private Thread thread(Runnable work) {
        threadCreators.add(Thread.currentThread());
        Thread thread = new Thread(work);
        thread.setDaemon(true);
        threads.add(thread);
        if (work.getClass().getEnclosingClass() == ThreadPoolExecutor.class) {
            probeThreads.add(thread);
        }
        return thread;
    }

    /** The thread of a {@link PoolProbe} expires in real time, shortly after the last claim has closed. */
    void awaitEndOfPoolProbes() {
        eventually().until(() -> probeThreads.stream().noneMatch(Thread::isAlive));
    }

    /** Without the supervisor. */
    long storeThreads() {
        threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
        return threads.size() - 1L;
    }

    /** Moves the clock, and ends every wait, so that the threads see the new time. */
    void advance(Duration time) {
        now.addAndGet(time.toNanos());
        threads.forEach(LockSupport::unpark);
    }

    /** Also waits until all that has become due has been done, or hangs. */
    void pass(Duration time) {
        advance(time);
        settle();
    }

    /** Waits until the supervisor has had a full tick during which no other thread worked or began. */
    void settle() {
        eventually().until(() -> {
            Set<Thread> before = Set.copyOf(threads);
            boolean quiet = areAllWaiting();
            tick();
            tick();
            return quiet && areAllWaiting() && before.containsAll(threads);
        });
    }

    private void tick() {
        int readings = supervisorReadings.get();
        supervisor.interrupt();
        eventually()
                .until(() ->
                        supervisorReadings.get() > readings && supervisor.getState() == Thread.State.TIMED_WAITING);
    }

    private boolean areAllWaiting() {
        return threads.stream()
                .filter(thread -> !thread.equals(supervisor))
                .map(Thread::getState)
                .allMatch(Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING, Thread.State.TERMINATED)::contains);
    }

    void passUntil(Duration step, Callable<Boolean> condition) {
        eventually().until(() -> {
            pass(step);
            return condition.call();
        });
    }

    /** Blocks until the test ends or the thread is interrupted. */
    void hang() {
        try {
            testEnded.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    List<String> logged(String start) {
        return lines.stream().filter(line -> line.startsWith(start)).toList();
    }
}
