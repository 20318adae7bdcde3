package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.spi.Backlog.Standing;
import org.eeoutbox.spi.CapturedEvents;
import org.eeoutbox.spi.Housekeeping;
import org.jspecify.annotations.Nullable;

/**
 * Serves all listed stores. Started once and stopped once. Thread-safe; only {@link #stop} blocks.
 *
 * <p>One permanent thread, the supervisor, starts every other: workers, polls, retention, removals and the reading of the
 * list. It calls neither a database nor the application, so nothing can hold it up. A committing thread does not start a
 * worker itself, because the new thread would inherit its context, including its tenant.
 */
public final class ListedStores {

    private static final long TICK_MILLIS = 100;
    private static final long TICK_MILLIS_WITHOUT_STORES = 1_000;

    // So many run at once. One that takes longer no longer counts, since its store may hang.
    private static final int POLLS = 4;
    private static final Duration SLOW_POLL = Duration.ofMillis(250);
    private static final int RETENTIONS = 2;
    private static final Duration SLOW_RETENTION = Duration.ofMinutes(1);

    private record DuePoll(ListedStore store, long overdue) {}

    private final StoreListing listing;
    private final Optional<StoreRelays> relays;
    private final Consumer<Housekeeping> retention;
    private final StoreRuntime runtime;
    private final LogLimiter errors;
    private final Map<String, ListedStore> stores = new ConcurrentSkipListMap<>();
    private final List<Removal> removals = new CopyOnWriteArrayList<>();
    private final Semaphore bell = new Semaphore(0);
    private volatile Chore supervisor = Chore.NONE;
    private volatile boolean stopping;
    private List<Store> served = List.of();

    /**
     * Does nothing yet.
     *
     * @param listing reads the list of stores; may block
     * @param relays empty on a node that only stores events
     * @param retention what to do with a store's retention
     * @param runtime threads and times
     */
    public ListedStores(
            Supplier<List<Store>> listing,
            Optional<StoreRelays> relays,
            Consumer<Housekeeping> retention,
            StoreRuntime runtime) {
        this.listing = new StoreListing(listing, runtime);
        this.relays = relays;
        this.retention = retention;
        this.runtime = runtime;
        this.errors = new LogLimiter(runtime.nanoClock());
    }

    /** Returns at once; the list is read and the stores are checked in the background. */
    public void start() {
        supervisor = Chore.start(runtime, this::run, () -> {});
    }

    private void run() {
        while (!stopping) {
            try {
                supervise(runtime.now());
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
        List<ListedStore> all = List.copyOf(stores.values());
        startPolls(all, now);
        startRetentions(all, now);
    }

    /** Compares the stores and not their names, since a name may move to another database. */
    private void follow(List<Store> listed) {
        if (listed.equals(served)) {
            return;
        }
        Map<String, Store> byName = listed.stream().collect(Collectors.toMap(Store::name, store -> store));
        stores.forEach((name, known) -> {
            if (!known.store().equals(byName.get(name))) {
                removals.add(new Removal(known, runtime));
                stores.remove(name);
            }
        });
        for (Store store : listed) {
            if (!stores.containsKey(store.name())) {
                Optional<StoreRelay> relay = relays.map(parts -> new StoreRelay(store, parts, runtime, bell::release));
                stores.put(store.name(), new ListedStore(store, relay, runtime));
                RelayLog.STORE_ADDED.log(store.name());
            }
        }
        served = listed;
    }

    /** A failing store is retried outside the limit, or many of them would delay the others. */
    private void startPolls(List<ListedStore> all, long now) {
        long idleInterval = runtime.idleNanos(all.size());
        List<DuePoll> due = new ArrayList<>();
        int free = POLLS;
        for (ListedStore store : all) {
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

    private void startRetentions(List<ListedStore> all, long now) {
        long running = all.stream()
                .filter(store -> store.currentRetention().isYoungerThan(SLOW_RETENTION, now))
                .count();
        all.stream()
                .filter(ListedStore::isRetentionDue)
                .sorted(Comparator.comparingLong(store -> store.cleanedAt() - now))
                .limit(Math.max(0, RETENTIONS - running))
                .forEach(store -> store.startRetention(retention, bell::release));
    }

    /** A transaction has committed events to a store. Cheap enough for its thread. */
    public void committed(String name, CapturedEvents captured) {
        ListedStore store = find(name);
        if (store != null) {
            store.committed(captured);
        }
    }

    /** Has a store polled within a heartbeat, even if it is idle. */
    public void poll(String name) {
        ListedStore store = find(name);
        if (store != null) {
            store.touch();
        }
    }

    /** A store that is not known yet is polled as soon as it is. */
    private @Nullable ListedStore find(String name) {
        ListedStore store = stores.get(name);
        if (store == null) {
            listing.hurry();
            bell.release();
        }
        return store;
    }

    /** Each store as last seen, by name. */
    public List<StoreStatus> statuses() {
        return stores.values().stream().map(ListedStore::status).toList();
    }

    /** A channel's backlog in each store that works, as last read. */
    public Stream<Standing> backlogs(String channel) {
        return workingRelays().flatMap(relay -> relay.backlog(channel).stream());
    }

    /** The sum of the stores' throttle limits. */
    public double throttleLimit() {
        return workingRelays().mapToDouble(StoreRelay::throttleLimit).sum();
    }

    /** Why a store that itself works cannot publish to a channel, if there is one. */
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

    /** Stops all relays within one grace period, including the default store's. */
    public void stop() {
        stopping = true;
        bell.release();
        Chore.stop(List.of(supervisor));
        Collection<ListedStore> all = new ArrayList<>(stores.values());
        List<Chore> chores = new ArrayList<>(List.of(listing.chore()));
        for (Removal removal : removals) {
            all.add(removal.store());
            chores.add(removal.chore());
        }
        List<Relay> engines = new ArrayList<>();
        relays.ifPresent(parts -> engines.add(parts.first()));
        for (ListedStore store : all) {
            store.relay().ifPresent(relay -> engines.add(relay.engine()));
            chores.addAll(store.chores());
        }
        Relay.stop(engines, runtime.stopGrace());
        Chore.stop(chores);
    }
}
