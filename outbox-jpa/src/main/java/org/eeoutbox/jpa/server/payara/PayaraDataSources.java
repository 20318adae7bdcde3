package org.eeoutbox.jpa.server.payara;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toUnmodifiableSet;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.reflect.Reflection;
import org.eeoutbox.jpa.wiring.stores.Lazy;

/**
 * Decides which non-XA data source takes part in a consumer's transaction, since Payara enlists only one.
 *
 * <p>The first one is enlisted, and any other is read-only. If the first is not the outbox's and has only read, it gives way
 * when the outbox's is asked for. So a transaction that the server accepts by itself runs unchanged, apart from the data
 * sources that {@link #AUTO_COMMIT_KEY} names.
 */
final class PayaraDataSources {

    static final String AUTO_COMMIT_KEY = Setting.PAYARA_AUTO_COMMIT.key();

    private static final System.Logger LOG = Log.named("org.eeoutbox.inbox");

    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private static final Lazy<Set<String>> AUTO_COMMIT_NAMES =
            new Lazy<>(() -> new ConfigReader(ConfigProvider.getConfig(ApplicationLoader.of(PayaraDataSources.class)))
                    .text(AUTO_COMMIT_KEY).stream()
                            .flatMap(names -> Arrays.stream(names.split(",")))
                            .map(String::strip)
                            .collect(toUnmodifiableSet()));

    private enum Role {
        /** Left to the server. */
        ORDINARY,
        /** Enlisted, unless the outbox's data source is needed later. */
        PROVISIONAL,
        READ_ONLY,
        AUTO_COMMIT
    }

    private final Supplier<Stream<DataSource>> stores;

    /** The supplier lists the outbox's data sources. It may be empty if the outbox's is always used first. */
    PayaraDataSources(Supplier<Stream<DataSource>> stores) {
        this.stores = stores;
    }

    /** Call it just before the server enlists a {@code ResourceHandle}. */
    void beforeEnlistment(PayaraObject handle, Transaction transaction) {
        PayaraConnection connection = null;
        try {
            PayaraObject internal = new PayaraObject(transaction);
            Role role = roleOf(handle, internal);
            if (role == Role.ORDINARY) {
                return;
            }
            connection = new PayaraConnection(handle, internal);
            boolean active = register(connection, transaction);
            if (role == Role.AUTO_COMMIT) {
                connection.autoCommit();
            } else if (role == Role.READ_ONLY) {
                connection.readOnly();
            } else if (active) {
                connection.watch();
                giveWayToStores(connection, transaction);
            }
        } catch (SQLException e) {
            requireNonNull(connection).restore();
            throw new IllegalStateException("Cannot make the connection read-only: " + e.getMessage(), e);
        } catch (SystemException | RuntimeException e) {
            if (connection != null) {
                connection.restore();
            }
            warn(e);
        }
    }

    private Role roleOf(PayaraObject handle, PayaraObject transaction) {
        if (handle.is("supportsXA") || !(handle.call("getUserConnection") instanceof Connection)) {
            return Role.ORDINARY;
        }
        Object pool = poolOf(handle);
        Object first = transaction.call("getNonXAResource");
        Object enlisted = first == null ? null : poolOf(new PayaraObject(first));
        if (pool.equals(enlisted)) {
            return Role.ORDINARY;
        }
        if (isStore(pool)) {
            // A tenant with a store of its own may read from the default one.
            return enlisted != null && isStore(enlisted) ? Role.READ_ONLY : Role.ORDINARY;
        }
        if (AUTO_COMMIT_NAMES.get().contains(String.valueOf(handle.call("getName")))) {
            return Role.AUTO_COMMIT;
        }
        if (enlisted != null) {
            return Role.READ_ONLY;
        }
        boolean alone = ((Set<?>) transaction.get("getAllParticipatingPools").target()).isEmpty();
        return alone && storePools().findAny().isPresent() ? Role.PROVISIONAL : Role.ORDINARY;
    }

    private boolean isStore(Object pool) {
        return storePools().anyMatch(pool::equals);
    }

    /** Returns false if the transaction can only roll back. */
    private static boolean register(PayaraConnection connection, Transaction transaction) throws SystemException {
        try {
            transaction.registerSynchronization(connection);
            return true;
        } catch (RollbackException e) {
            return false;
        }
    }

    static void warn(Exception cause) {
        if (!WARNED.getAndSet(true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-315 On this version of the server, a consumer's transaction cannot read from a second non-XA"
                            + " data source. Make that an XA data source, or use it in a transaction of its own.",
                    cause);
        }
    }

    static Object poolOf(PayaraObject handle) {
        return handle.get("getResourceSpec").get("getPoolInfo").target();
    }

    private Stream<Object> storePools() {
        return stores.get().flatMap(source -> nonXaPoolOf(source).stream());
    }

    /**
     * Returns the non-XA pool behind a data source of the server. Empty for any other data source, including an
     * application's wrapper that hides its pool.
     */
    private static Optional<Object> nonXaPoolOf(DataSource source) {
        if (!source.getClass().getName().startsWith("com.sun.gjc.")) {
            return Optional.empty();
        }
        PayaraObject internal = new PayaraObject(source);
        // GlassFish has renamed both fields.
        boolean payara = Reflection.fields(source.getClass()).stream()
                .anyMatch(field -> field.getName().equals("mcf"));
        Object factory = requireNonNull(internal.read(payara ? "mcf" : "managedConnectionFactoryImpl"));
        if (factory.getClass().getSimpleName().startsWith("XA")) {
            return Optional.empty();
        }
        Object manager = requireNonNull(internal.read(payara ? "cm" : "connectionManager"));
        return Optional.ofNullable(new PayaraObject(manager).read("poolInfo"));
    }

    /**
     * The server has no callback for the persistence provider's connections. But before a pool hands out any, it looks through
     * the set of those that it already has in the transaction.
     */
    private void giveWayToStores(PayaraConnection connection, Transaction transaction) {
        PayaraObject internal = new PayaraObject(transaction);
        List<Object> pools = storePools()
                .filter(pool -> internal.call("getResources", pool) == null)
                .toList();
        Set<Object> tripwire = new Tripwire(() -> {
            if (isRunning(transaction)) {
                connection.delist();
                pools.forEach(pool -> internal.call("setResources", null, pool));
            }
        });
        pools.forEach(pool -> internal.call("setResources", tripwire, pool));
    }

    /** The pools look through their sets again after the completion. */
    private static boolean isRunning(Transaction transaction) {
        try {
            int status = transaction.getStatus();
            return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK;
        } catch (SystemException e) {
            return false;
        }
    }

    /** An empty set that reports each iteration. */
    private static final class Tripwire extends AbstractSet<Object> {
        private final Runnable action;

        Tripwire(Runnable action) {
            this.action = action;
        }

        @Override
        public Iterator<Object> iterator() {
            action.run();
            return Collections.emptyIterator();
        }

        /** The proof of a commit copies the sets, and asks for no connection. */
        @Override
        public Object[] toArray() {
            return new Object[0];
        }

        @Override
        public int size() {
            return 0;
        }
    }
}
