package org.eeoutbox.jpa.inbox.transaction;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.AbortPolicy;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.InboxDialect.TransactionMark;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.server.EnlistedConnections;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.stores.CurrentStore;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that the database has not aborted the transaction of a consumer without {@code @Idempotent}. Thread-safe.
 *
 * <p>InnoDB needs a savepoint before the call, which enlists the outbox's data source. That would break a consumer of
 * another non-XA data source, so a method gets one only after a call of it has enlisted the outbox's database and no
 * other.
 *
 * <p>So a method's first call is not checked. If a later call uses another data source too, it is repeated without
 * using an attempt, and the method is no longer checked (OUTBOX-312).
 *
 * <p>A call may commit by itself, for example with a procedure or {@code TRUNCATE}, and the session's status counters
 * tell that from a rollback. If such a call also catches an SQL error while any session begins to wait for a row lock,
 * a deadlock cannot be ruled out. The call then fails although its earlier writes have committed.
 */
@ApplicationScoped
@SuppressWarnings("NullAway.Init")
public class CallsWithoutInbox {

    private static final System.Logger LOG = Log.named("org.eeoutbox.inbox");

    /** The dialect of each method that gets a savepoint. It is empty once the method is known to use another data source too. */
    private final Map<Method, Optional<Dialect>> marked = new ConcurrentHashMap<>();

    private final AtomicBoolean warned = new AtomicBoolean();

    @Inject
    private HostModule host;

    @Inject
    private CurrentStore stores;

    /** For CDI. */
    protected CallsWithoutInbox() {}

    /** Records that the inbox takes part in the thread's transaction, and so checks for an abort itself. */
    public static void leaveToInbox(TransactionSynchronizationRegistry registry) {
        registry.putResource(CallsWithoutInbox.class, true);
    }

    /**
     * Calls a consumer method, and verifies that the database has not aborted its transaction. Skips that check if the
     * inbox takes part, which has its own.
     */
    @Nullable
    Object call(Method method, AbortPolicy policy, Callable<@Nullable Object> invocation) throws Exception {
        TransactionSynchronizationRegistry registry = host.registry();
        if (policy.accepts() || registry.getTransactionStatus() != Status.STATUS_ACTIVE) {
            return invocation.call();
        }
        CommitProof.Trace trace =
                marked.getOrDefault(method, Optional.empty()).map(this::mark).orElse(null);
        Object result;
        try {
            result = invocation.call();
        } catch (Exception e) {
            if (trace != null && mayBeRefusedEnlistment(e)) {
                stopMarking(method);
                // An OutboxStoreException uses no attempt. The outbox's savepoint may have caused this failure.
                throw new OutboxStoreException(
                        "The consumer '" + name(method) + "' could not get a connection beside the outbox's.", e);
            }
            throw e;
        }
        if (registry.getTransactionStatus() == Status.STATUS_ACTIVE
                && registry.getResource(CallsWithoutInbox.class) == null) {
            learn(method, registry);
            new CommitProof(registry, name(method), policy, trace).require();
        }
        return result;
    }

    private CommitProof.Trace mark(Dialect dialect) {
        EntityManager em = host.entityManager();
        TransactionMark mark;
        try {
            mark = dialect.rollbackMark().orElseThrow().apply(TransactionSql.early(em));
        } catch (PersistenceException e) {
            throw new OutboxStoreException("Cannot set a savepoint before a consumer's call. See the cause.", e);
        }
        return new CommitProof.Trace(dialect, () -> mark.remains(TransactionSql.late(em)));
    }

    /**
     * Whether a failure may mean that a second data source could not be enlisted. Such an error has no vendor code and
     * no SQLState of a lost connection. Pools wrap their own exception, and the outbox's write filter on Payara reports
     * an invalid transaction state.
     */
    private static boolean mayBeRefusedEnlistment(Exception failure) {
        return Causes.of(failure)
                .anyMatch(cause -> cause instanceof SQLException sql
                        && (sql.getCause() != null || "25000".equals(sql.getSQLState()))
                        && sql.getErrorCode() == 0
                        && !String.valueOf(sql.getSQLState()).startsWith("08"));
    }

    private void learn(Method method, TransactionSynchronizationRegistry registry) {
        try {
            List<Connection> connections = EnlistedConnections.of(registry);
            if (!connections.isEmpty() && !marked.containsKey(method)) {
                CommitProof.dialectOf(connections.get(0))
                        .filter(dialect -> dialect.rollbackMark().isPresent())
                        .filter(dialect -> connections.stream().allMatch(this::isOfOutbox))
                        .ifPresent(dialect -> marked.putIfAbsent(method, Optional.of(dialect)));
            }
        } catch (ReflectiveOperationException e) {
            if (!warned.getAndSet(true)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "OUTBOX-311 This server does not show which connections a transaction uses ({0}). If a consumer"
                                + " without @Idempotent catches an SQL error, it may lose its writes unnoticed. Add"
                                + " @Idempotent, or let such errors propagate.",
                        e.toString());
            }
        }
    }

    private boolean isOfOutbox(Connection connection) {
        try {
            return stores.get(() -> "A consumer was called")
                    .store()
                    .schema()
                    .captureTarget()
                    .hasAddressOf(connection);
        } catch (SQLException | OutboxException e) {
            return false;
        }
    }

    private void stopMarking(Method method) {
        if (!Optional.empty().equals(marked.put(method, Optional.empty()))) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-312 The consumer {0} seems to use another data source than that of the outbox. Its calls no"
                            + " longer get a savepoint, so if it catches a deadlock, it may lose writes unnoticed. Let"
                            + " SQL errors propagate.",
                    name(method));
        }
    }

    private static String name(Method method) {
        return method.getDeclaringClass().getName() + '.' + method.getName();
    }
}
