package org.eeoutbox.jpa.server.payara;

import static java.util.Objects.requireNonNull;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.reflect.Reflection;

/**
 * A pooled connection of a second non-XA data source, from the moment that a consumer takes it. Every change to it is undone
 * before it returns to its pool, and at the latest when the consumer's transaction ends. Thread-safe.
 */
final class PayaraConnection implements Synchronization {

    private static final System.Logger LOG = Log.named("org.eeoutbox.inbox");

    private static final String PHYSICAL = "actualConnection";
    private static final String CACHING = "statementCaching";

    private final PayaraObject handle;
    private final PayaraObject managed;
    private final PayaraObject transaction;
    private final Connection physical;
    private final String refusal;
    private final WriteFilter filter;
    private final Deque<Undo> changes = new ArrayDeque<>();

    private interface Undo {
        void run() throws SQLException;
    }

    /**
     * Takes over a connection that is about to be enlisted.
     *
     * @param handle the server's {@code ResourceHandle}
     */
    PayaraConnection(PayaraObject handle, PayaraObject transaction) {
        this.handle = handle;
        this.transaction = transaction;
        this.managed = handle.get("getResource");
        this.physical = (Connection) requireNonNull(managed.read(PHYSICAL));
        this.refusal = refusal(handle.get("getName").target());
        this.filter = new WriteFilter(physical, refusal);
    }

    private static String refusal(Object name) {
        return "A consumer's transaction cannot write to or lock rows in '" + name
                + "', because it already needs another"
                + " non-XA data source, and the server enlists only one. Make '" + name
                + "' an XA data source, or write"
                + " in a transaction of its own, with @Transactional(REQUIRES_NEW), or let its statements auto-commit with "
                + PayaraDataSources.AUTO_COMMIT_KEY + "=" + name
                + ". The last two repeat the write if the event is retried.";
    }

    /** Keeps the connection out of the transaction, so that its statements auto-commit. */
    synchronized void autoCommit() {
        keepOut();
    }

    /** Keeps the connection out of the transaction, and refuses writes. */
    synchronized void readOnly() throws SQLException {
        keepOut();
        watch();
        filter.refuseWrites(true);
        boolean wasReadOnly = physical.isReadOnly();
        boolean wasAutoCommit = physical.getAutoCommit();
        changes.push(() -> {
            // No rollback: a database without read-only transactions may have let a procedure write.
            if (!physical.getAutoCommit()) {
                physical.commit();
            }
            physical.setAutoCommit(wasAutoCommit);
            physical.setReadOnly(wasReadOnly);
        });
        filter.beginReadOnly();
    }

    /** Passes the connection's statements through the filter, also those of later {@code getConnection} calls that share it. */
    synchronized void watch() {
        Connection filtered = filter.filtered();
        Object caching = managed.read(CACHING);
        changes.push(() -> {
            filter.refuseWrites(false);
            managed.write(CACHING, caching);
            // A ConnectionPoolDataSource's connection is dropped after each transaction.
            if (filtered.equals(managed.read(PHYSICAL))) {
                managed.write(PHYSICAL, physical);
            }
        });
        // Cached statements would bypass the filter, or outlive it.
        managed.write(CACHING, false);
        managed.write(PHYSICAL, filtered);
        handle.get("getUserConnection").call("associateConnection", filtered, managed.target());
    }

    /**
     * Takes a watched connection out of the transaction again, to make room for the outbox's. If the consumer still has it
     * open, its result sets stay valid and its writes are refused.
     *
     * @throws OutboxConfigurationException if the connection may have written, or is not the only one of its pool in a local transaction
     */
    synchronized void delist() {
        if (!handle.target().equals(transaction.call("getNonXAResource"))) {
            return;
        }
        Object pool = PayaraDataSources.poolOf(handle);
        boolean alone = transaction.call("getResources", pool) instanceof Collection<?> all && all.size() == 1;
        if (filter.mayHaveWritten() || !alone || !transaction.is("isLocalTx")) {
            throw new OutboxConfigurationException(refusal);
        }
        PayaraObject local = managed.get("getLocalTransaction");
        PayaraObject pools = poolManager();
        transaction.call("setNonXAResource", (Object) null);
        changes.push(() -> {
            physical.setAutoCommit(false); // The consumer may have changed it.
            local.call("commit");
        });
        if (handle.get("getResourceState").is("isBusy")) {
            keepOut();
            filter.refuseWrites(true);
        } else {
            restore();
        }
        pools.get("getPool", pool).call("transactionCompleted", transaction.target(), Status.STATUS_COMMITTED);
    }

    private PayaraObject poolManager() {
        try {
            return new PayaraObject(PayaraObject.service(
                    Reflection.load("com.sun.enterprise.resource.pool.PoolManager", handle.target())));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The pool learns of a close through the connection's only listener, whichever thread or component closes it. */
    private void keepOut() {
        Object listener = handle.get("getListener").target();
        Class<?> base = listener.getClass().getSuperclass();
        Object restoring =
                Proxy.newProxyInstance(base.getClassLoader(), base.getInterfaces(), (self, method, arguments) -> {
                    restore();
                    return Reflection.forward(method, listener, arguments);
                });
        handle.call("setEnlistmentSuspended", true);
        changes.push(() -> {
            handle.call("setEnlistmentSuspended", false);
            managed.call("addConnectionEventListener", listener);
        });
        managed.call("addConnectionEventListener", restoring);
    }

    /** Undoes all changes to the connection. If that fails, the pool discards the connection. */
    synchronized void restore() {
        while (!changes.isEmpty()) {
            try {
                changes.pop().run();
            } catch (SQLException | RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "Cannot reset a connection of a second data source.", e);
                handle.call("setConnectionErrorOccurred");
            }
        }
    }

    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
        restore();
    }
}
