package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.spi.Backlog.Standing;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/**
 * Runs all stores of a deployment: it creates their relays, passes commits to them, adds up their figures, and stops them within one
 * grace period. Started once and stopped once. Thread-safe.
 *
 * <p>The container's timer {@linkplain #tick ticks} the default store, which is what liveness watches. An idle channel or store has no
 * thread. One permanent thread, the supervisor, starts the workers of all stores, and the listed stores' polls,
 * retention, analyses and removals, and the reading of the list. It calls neither a database nor the application, so nothing can hold it up. A
 * committing thread does not start a worker itself, because the new thread would inherit its context, including its tenant.
 *
 * <p>A worker ends its thread after two seconds without work. Four polls and two retention runs are active at
 * a time, but a slow one no longer counts. A failing store is retried outside that limit, every one to ten seconds. A poll that
 * has hung for 30 seconds is abandoned and repeated, with at most two polls per store. Gauges and retention follow a poll, while
 * its connection is still open. Retention runs at most once a minute, and every five minutes in an idle store.
 */
public final class StoreRunner {

    private static final long TICK_MILLIS = 100;
    private static final long TICK_MILLIS_WITHOUT_STORES = 1_000;

    // So many run at once. One that takes longer no longer counts, since its store may hang.
    private static final int POLLS = 4;
    private static final Duration SLOW_POLL = Duration.ofMillis(250);
    private static final int RETENTIONS = 2;
    private static final Duration SLOW_RETENTION = Duration.ofMinutes(1);

    private record DuePoll(SupervisedStore store, long overdue) {}

    private final boolean listsStores;
    private final StoreListing listing;
    private final Consumer<Store> retention;
    private final StoreRuntime runtime;
    private final LogLimiter errors;
    private final AnalysisRuns analyses;
    private final Map<String, SupervisedStore> stores = new ConcurrentSkipListMap<>();
    private final List<StoreRemoval> removals = new CopyOnWriteArrayList<>();
    private final Semaphore bell = new Semaphore(0);
    private volatile Optional<StoreRelay> first = Optional.empty();
    private volatile BackgroundTask supervisor = BackgroundTask.NONE;
    private volatile boolean stopping;
    private List<Store> served = List.of();

    /**
     * Starts nothing yet. Its figures can already be read.
     *
     * @param listing reads the list of stores, and may block; empty if the application cannot have one
     * @param retention runs a listed store's retention
     */
    public StoreRunner(Optional<Supplier<List<Store>>> listing, Consumer<Store> retention, StoreRuntime runtime) {
        this.listsStores = listing.isPresent();
        this.listing = new StoreListing(listing.orElse(List::of), runtime);
        this.retention = retention;
        this.runtime = runtime;
        this.errors = new LogLimiter(runtime.nanoClock());
        this.analyses = new AnalysisRuns(runtime);
    }

    /**
     * Opens the default store. The list is read and its stores are checked in the background.
     *
     * @param relays empty on a node that only stores events
     * @throws org.eeoutbox.OutboxConfigurationException if the default store's tables do not fit; nothing is started then
     */
    public void start(Optional<StoreRelays> relays) {
        first = relays.map(
                parts -> StoreRelay.first(parts, work -> BackgroundTask.startRetrying(runtime, work), bell::release));
        first.ifPresent(relay -> relay.engine().start());
        if (listsStores || first.isPresent()) {
            supervisor = BackgroundTask.startRetrying(runtime, this::run);
        }
    }

    /** One heartbeat of the default store. If it polls, it blocks while the database does. */
    public void tick(boolean poll) {
        first.ifPresent(relay -> {
            relay.engine().heartbeat(poll);
            relay.refreshBacklog();
            analyses.startIfDue(relay.outbox());
        });
    }

    private void run() {
        while (!stopping) {
            try {
                long now = runtime.now();
                first.ifPresent(relay -> relay.engine().startWorkers());
                if (listsStores) {
                    supervise(now);
                }
            } catch (RuntimeException | Error e) {
                // Such as a container that has no thread to give. The next tick tries again.
                RelayLog.HEARTBEAT_FAILED.limited(errors, "", e);
            }
            awaitTick();
        }
    }

    private void awaitTick() {
        try {
            if (bell.tryAcquire(stores.isEmpty() ? TICK_MILLIS_WITHOUT_STORES : TICK_MILLIS, TimeUnit.MILLISECONDS)) {
                bell.drainPermits();
            }
        } catch (InterruptedException e) {
            // Like a worker, the supervisor ends by its stop signal only.
        }
    }

    private void supervise(long now) {
        stores.values().forEach(store -> store.supervise(now));
        listing.supervise(now, bell::release);
        follow(listing.stores());
        removals.removeIf(removal -> removal.supervise(now));
        List<SupervisedStore> all = List.copyOf(stores.values());
        startPolls(all, now);
        startRetentions(all, now);
        workingRelays().forEach(relay -> analyses.startIfDue(relay.outbox()));
    }

    /** Compares the stores and not their names, since a name may move to another database. */
    private void follow(List<Store> listed) {
        if (listed.equals(served)) {
            return;
        }
        Map<String, Store> byName = listed.stream().collect(Collectors.toMap(Store::name, store -> store));
        stores.forEach((name, known) -> {
            if (!known.store().equals(byName.get(name))) {
                removals.add(new StoreRemoval(known, runtime));
                stores.remove(name);
            }
        });
        for (Store store : listed) {
            if (!stores.containsKey(store.name())) {
                Optional<StoreRelay> relay = first.map(own -> own.sibling(store, bell::release));
                stores.put(store.name(), new SupervisedStore(store, relay, runtime));
                RelayLog.STORE_ADDED.log(store.name());
            }
        }
        served = listed;
    }

    /** A failing store is retried outside the limit, or many of them would delay the others. */
    private void startPolls(List<SupervisedStore> all, long now) {
        long idleInterval = runtime.idleNanos(all.size());
        List<DuePoll> due = new ArrayList<>();
        int free = POLLS;
        for (SupervisedStore store : all) {
            long overdue = store.overdue(now, idleInterval);
            if (store.isFailing()) {
                if (overdue >= 0) {
                    store.startPoll(() -> {});
                }
            } else if (overdue >= 0) {
                due.add(new DuePoll(store, overdue));
            } else if (store.currentPoll().isYoungerThan(SLOW_POLL, now)) {
                free--;
            }
        }
        due.sort(Comparator.comparingLong(DuePoll::overdue).reversed());
        for (int i = 0; i < Math.min(free, due.size()); i++) {
            due.get(i).store().startPoll(bell::release);
        }
    }

    private void startRetentions(List<SupervisedStore> all, long now) {
        long running = all.stream()
                .filter(store -> store.currentRetention().isYoungerThan(SLOW_RETENTION, now))
                .count();
        all.stream()
                .filter(SupervisedStore::isRetentionDue)
                .sorted(Comparator.comparingLong(store -> store.cleanedAt() - now))
                .limit(Math.max(0, RETENTIONS - running))
                .forEach(store -> store.startRetention(retention, bell::release));
    }

    /** A transaction has committed events to a store. Cheap enough for its thread. */
    public void committed(String name, CapturedEvents captured) {
        if (name.equals(Tenants.DEFAULT_STORE)) {
            first.ifPresent(relay -> relay.committed(captured));
            return;
        }
        SupervisedStore store = find(name);
        if (store != null) {
            store.committed(captured);
        }
    }

    /** The WAL has commits, which can only be the default store's. */
    public void logged(Set<ShardId> shards) {
        first.ifPresent(relay -> relay.engine().wakeByLog(shards));
    }

    /** Has a listed store polled within a heartbeat, even if it is idle. */
    public void poll(String name) {
        SupervisedStore store = find(name);
        if (store != null) {
            store.touch();
        }
    }

    /** A store that is not known yet is polled as soon as it is. */
    private @Nullable SupervisedStore find(String name) {
        SupervisedStore store = stores.get(name);
        if (store == null) {
            listing.hurry();
            bell.release();
        }
        return store;
    }

    /** Each listed store as last seen, by name. */
    public List<StoreStatus> statuses() {
        return stores.values().stream().map(SupervisedStore::status).toList();
    }

    /** A channel's backlog in each listed store that works, as last read. */
    public Stream<Standing> backlogs(String channel) {
        return workingRelays().flatMap(relay -> relay.backlog(channel).stream());
    }

    /** The number of a channel's events that keep failing in the listed stores that work, as last read. */
    public long failingEvents(String channel) {
        return workingRelays().mapToLong(relay -> relay.failingEvents(channel)).sum();
    }

    /** The sum of all stores' throttle limits. */
    public double throttleLimit() {
        return Stream.concat(first.stream(), workingRelays())
                .mapToDouble(StoreRelay::throttleLimit)
                .sum();
    }

    /** Why a listed store that itself works cannot publish to a channel, if there is one. */
    public Optional<String> trouble(String channel) {
        return stores.values().stream()
                .flatMap(store -> store
                        .workingRelay()
                        .flatMap(relay -> relay.trouble(channel))
                        .map(trouble -> trouble + " for store '" + store.store().name() + "'")
                        .stream())
                .findFirst();
    }

    private Stream<StoreRelay> workingRelays() {
        return stores.values().stream().flatMap(store -> store.workingRelay().stream());
    }

    /** Stops all relays within one grace period. */
    public void stop(Duration grace) {
        stopping = true;
        bell.release();
        BackgroundTask.stop(List.of(supervisor));
        Collection<SupervisedStore> all = new ArrayList<>(stores.values());
        List<BackgroundTask> chores = new ArrayList<>(List.of(listing.chore()));
        chores.addAll(analyses.close());
        for (StoreRemoval removal : removals) {
            all.add(removal.store());
            chores.add(removal.chore());
        }
        List<Relay> engines = new ArrayList<>();
        first.ifPresent(relay -> engines.add(relay.engine()));
        for (SupervisedStore store : all) {
            store.relay().ifPresent(relay -> engines.add(relay.engine()));
            chores.addAll(store.chores());
        }
        Relay.stop(engines, grace);
        BackgroundTask.stop(chores);
    }
}
