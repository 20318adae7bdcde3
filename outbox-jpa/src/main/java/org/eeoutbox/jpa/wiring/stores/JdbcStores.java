package org.eeoutbox.jpa.wiring.stores;

import static java.util.Objects.requireNonNull;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/** The default store and the stores that the application's {@link Tenants} bean lists. No lock is held while that bean is called. Thread-safe. */
public final class JdbcStores implements Stores {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    /** The maximum age of the list on a node without a relay. A relay reads the list more often. */
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(15).toNanos();

    private static final int MAX_UNLISTED = 100_000;

    /**
     * What the deployment provides.
     *
     * @param oneStoreOnly the setting that rules out listed stores, if there is one
     * @param outsideTransaction runs a step with the thread's transaction suspended
     */
    record Host(
            Supplier<Optional<Tenants>> tenants,
            Optional<String> oneStoreOnly,
            Consumer<Runnable> outsideTransaction,
            LongSupplier nanoClock) {}

    private final JdbcStore defaultStore;
    private final JdbcStore.Shared shared;
    private final Host host;
    private final LogLimiter failures;
    private final AtomicLong readings = new AtomicLong();
    private final AtomicLong readAt;
    private final Set<Thread> reading = ConcurrentHashMap.newKeySet();
    private final Set<String> everListed = ConcurrentHashMap.newKeySet();

    /** The tenants for which the list has been read once, in case they were new. */
    private final Set<String> unlisted = ConcurrentHashMap.newKeySet();

    private volatile SortedMap<String, ListedStore> stores = new TreeMap<>();
    private volatile boolean everRead;

    // Guarded by this.
    private long applied;
    private Set<String> problems = Set.of();

    JdbcStores(JdbcStore defaultStore, JdbcStore.Shared shared, Host host) {
        this.defaultStore = defaultStore;
        this.shared = shared;
        this.host = host;
        this.failures = new LogLimiter(host.nanoClock());
        this.readAt = new AtomicLong(host.nanoClock().getAsLong());
    }

    /** Reads the list, and fails the deployment if this application cannot have one. */
    void start() {
        refresh();
        if (hasEverListed() && host.oneStoreOnly().isPresent()) {
            throw new OutboxConfigurationException(oneStoreOnly());
        }
    }

    private String oneStoreOnly() {
        return "Tenants.stores() lists further stores, but "
                + host.oneStoreOnly().orElseThrow()
                + " reads the log of one database only. Remove that setting, so that the relay polls every store, or"
                + " keep all tenants in the default store.";
    }

    @Override
    public Optional<Tenants> tenants() {
        return host.tenants().get();
    }

    @Override
    public JdbcStore defaultStore() {
        return defaultStore;
    }

    @Override
    public List<Store> listed() {
        return List.copyOf(stores.values());
    }

    /** The data sources of all stores, the default one first. Does not call the application's bean. */
    public Stream<DataSource> dataSources() {
        return Stream.concat(
                Stream.of(defaultStore.schema().dataSource()),
                stores.values().stream().flatMap(store -> store.source().current().stream()));
    }

    /** Whether the bean has named a store since the start, even one that was not usable. */
    public boolean hasEverListed() {
        return !everListed.isEmpty();
    }

    @Override
    public boolean isListKnown() {
        return everRead || tenants().isEmpty();
    }

    /** Asks the application's bean outside the caller's transaction, which its catalogue's data source could not join. */
    public <T> T ask(Function<Tenants, T> question) {
        Tenants bean = tenants().orElseThrow();
        AtomicReference<@Nullable T> answer = new AtomicReference<>();
        host.outsideTransaction().accept(() -> answer.set(question.apply(bean)));
        return requireNonNull(answer.get(), "The Tenants bean has returned null.");
    }

    @Override
    public List<Store> refresh() {
        Tenants bean = tenants().orElse(null);
        // The bean may itself fire an event.
        if (bean != null && reading.add(Thread.currentThread())) {
            try {
                long number = readings.incrementAndGet();
                readAt.set(host.nanoClock().getAsLong());
                apply(number, new HashMap<>(requireNonNull(bean.stores(), "Tenants.stores() returned null.")));
            } catch (RuntimeException | LinkageError e) {
                String suppressed = failures.admit("stores");
                if (suppressed != null) {
                    LOG.log(Level.WARNING, "OUTBOX-160 Tenants.stores() failed; the last list stays." + suppressed, e);
                }
            } finally {
                reading.remove(Thread.currentThread());
            }
        }
        return listed();
    }

    private synchronized void apply(long number, Map<@Nullable String, @Nullable DataSource> sources) {
        if (number < applied) {
            return;
        }
        applied = number;
        SortedMap<String, ListedStore> next = new TreeMap<>();
        Set<String> found = new HashSet<>();
        Set<String> names = new HashSet<>();
        sources.forEach((name, source) -> {
            Optional<String> invalid = name == null ? Optional.of("it is null") : TenantNames.whyInvalid(name);
            if (name == null || invalid.isPresent()) {
                found.add(ignored("a store with an invalid name", invalid.orElseThrow(), "Rename it."));
            } else if (name.equals(Tenants.DEFAULT_STORE)) {
                found.add(ignored(quoted(name), "that name means the persistence unit's data source", "Rename it."));
            } else {
                names.add(name);
                if (host.oneStoreOnly().isPresent()) {
                    found.add("OUTBOX-162 " + oneStoreOnly());
                } else {
                    if (source == null) {
                        found.add("OUTBOX-161 Tenants.stores() lists " + quoted(name) + " without a data source. Its"
                                + " tenants are unavailable until it has one.");
                    }
                    next.put(name, storeOf(name, source));
                }
            }
        });
        if (!names.isEmpty()) {
            defaultStore.schema().ignoreOtherSchemas();
        }
        stores.forEach((name, store) -> {
            if (!store.equals(next.get(name))) {
                store.source().stayAtFirstUrl();
            }
        });
        stores = next;
        everListed.addAll(names);
        everRead = true;
        found.stream().filter(problem -> !problems.contains(problem)).forEach(problem -> LOG.log(Level.ERROR, problem));
        problems = found;
    }

    private static String quoted(String name) {
        return "the store '" + name + "'";
    }

    private static String ignored(String store, String reason, String fix) {
        return "OUTBOX-161 Tenants.stores() lists " + store + ", which is ignored: " + reason + ". " + fix;
    }

    private ListedStore storeOf(String name, @Nullable DataSource source) {
        ListedStore known = stores.get(name);
        if (known != null && !known.source().hasMoved()) {
            known.source().replace(source);
            return known;
        }
        return new ListedStore(name, new ListedSource(source), defaultStore, shared);
    }

    @Override
    public JdbcStore of(String tenant) {
        if (tenants().isEmpty()) {
            return defaultStore;
        }
        Optional<String> named = ask(bean -> bean.storeOf(tenant));
        String name = named.orElse(tenant);
        if (name.equals(Tenants.DEFAULT_STORE)) {
            return defaultStore;
        }
        JdbcStore store = find(name, named.isPresent());
        if (store == null || isListOld() || (store.equals(defaultStore) && !unlisted.contains(name))) {
            host.outsideTransaction().accept(this::refresh);
            store = find(name, named.isPresent());
            if (store == null) {
                throw notListed(tenant, name);
            }
            if (unlisted.size() >= MAX_UNLISTED) {
                unlisted.clear();
            }
            if (store.equals(defaultStore)) {
                unlisted.add(name);
            }
        }
        return store;
    }

    private @Nullable JdbcStore find(String name, boolean mustBeListed) {
        // Read everListed before stores, because apply() writes them in the opposite order.
        boolean isDefault = !mustBeListed && everRead && !everListed.contains(name);
        ListedStore listed = stores.get(name);
        return listed == null && isDefault ? defaultStore : listed;
    }

    /** Returns true for only one of the threads that find the list expired. */
    private boolean isListOld() {
        long last = readAt.get();
        long now = host.nanoClock().getAsLong();
        return now - last > MAX_AGE_NANOS && readAt.compareAndSet(last, now);
    }

    private OutboxConfigurationException notListed(String tenant, String name) {
        if (!everRead) {
            return new OutboxConfigurationException("The store of the tenant '" + tenant + "' is unknown, because"
                    + " Tenants.stores() has failed at every call so far. See OUTBOX-160 in the log. If one data"
                    + " source is missing, list its name with null, so that the other tenants can work.");
        }
        if (host.oneStoreOnly().isPresent() && everListed.contains(name)) {
            return new OutboxConfigurationException("The tenant '" + tenant + "' has no store. " + oneStoreOnly());
        }
        return new OutboxConfigurationException(Log.oneLine("The tenant '" + tenant + "' has the store '" + name
                + "', which Tenants.stores() " + (everListed.contains(name) ? "no longer lists" : "does not list")
                + ". List its data source, or let Tenants.storeOf() name the store that has the tenant's data."));
    }
}
