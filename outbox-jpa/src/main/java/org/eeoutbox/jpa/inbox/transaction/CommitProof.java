package org.eeoutbox.jpa.inbox.transaction;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.eeoutbox.internal.consumer.AbortPolicy;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.server.EnlistedConnections;
import org.jspecify.annotations.Nullable;

/**
 * Fails a consumer's transaction that its database has aborted, since JTA would report a commit. After a caught SQL
 * error, PostgreSQL turns the commit into a rollback. After a caught deadlock, InnoDB and H2 commit only the later
 * statements.
 *
 * <p>For PostgreSQL, the driver of every enlisted connection is asked. On InnoDB and H2, the transaction must have left
 * a {@link Trace} before the call. Used by the transaction's thread only.
 *
 * <p>On PostgreSQL the check runs no statement. On the other databases it costs one statement per transaction with the
 * inbox, and three without.
 *
 * <p>The check also notices an error in a {@code BEFORE_COMPLETION} observer whose connection is part of the
 * transaction.
 *
 * <p>It covers a second data source only if that is PostgreSQL, and does not notice these cases:
 * <ul>
 *   <li>On PostgreSQL, a single call rolls back its connection by itself, so that its later writes commit without the inbox's row.
 *   <li>On MySQL, MariaDB and H2, an idempotent call catches a deadlock while a second delivery of its event stores the id first.
 *   <li>Without the inbox, a method catches a deadlock on H2. On MySQL and MariaDB, that goes unnoticed in its first call after a
 *       start, or if it also uses a second data source.
 * </ul>
 */
public final class CommitProof implements Synchronization {

    /**
     * A change, such as an inbox key or a savepoint, that was made before the consumer's call and whose absence reveals
     * a rollback.
     *
     * @param remains whether the change still exists; runs one statement, and may be called only once
     */
    public record Trace(Dialect dialect, BooleanSupplier remains) {}

    private static final List<Dialect> DIALECTS = Dialect.all();

    private final TransactionSynchronizationRegistry registry;
    private final String consumer;
    private final AbortPolicy policy;
    private final @Nullable Trace trace;
    private boolean registered;
    private boolean completed;

    public CommitProof(
            TransactionSynchronizationRegistry registry, String consumer, AbortPolicy policy, @Nullable Trace trace) {
        this.registry = registry;
        this.consumer = consumer;
        this.policy = policy;
        this.trace = trace;
    }

    /** Returns a connection's dialect; empty if the connection is closed or its database is not supported. */
    static Optional<Dialect> dialectOf(Connection connection) {
        try {
            String product = connection.getMetaData().getDatabaseProductName();
            return DIALECTS.stream()
                    .filter(each -> each.name().equalsIgnoreCase(product))
                    .findFirst();
        } catch (SQLException closed) {
            return Optional.empty(); // A closed connection fails the commit anyway.
        }
    }

    /**
     * Throws if the transaction was aborted; to be called when the consumer has returned. The drivers are asked at
     * once, before a later statement fails with a less helpful error. The check is repeated just before the commit,
     * after the observers and the provider's flush.
     */
    public void require() {
        if (policy.accepts() || registry.getTransactionStatus() != Status.STATUS_ACTIVE) {
            return;
        }
        askDrivers();
        if (!registered) {
            registered = true;
            registry.registerInterposedSynchronization(this);
        }
    }

    /**
     * Fails the commit if the database has aborted the transaction. Checks only once, although Payara may call this
     * twice with XA.
     */
    @Override
    public void beforeCompletion() {
        if (completed || registry.getTransactionStatus() == Status.STATUS_MARKED_ROLLBACK) {
            return;
        }
        completed = true;
        boolean proved = askDrivers();
        if (trace != null && !proved && !trace.remains().getAsBoolean()) {
            throw aborted(trace.dialect());
        }
    }

    @Override
    public void afterCompletion(int status) {}

    /** Throws if a driver reports an aborted transaction. Returns whether the trace's database was asked, so that no query is needed. */
    private boolean askDrivers() {
        List<Connection> connections;
        try {
            connections = EnlistedConnections.of(registry);
        } catch (ReflectiveOperationException e) {
            return false; // The inbox falls back on its Trace, and CallsWithoutInbox logs a warning.
        }
        boolean answered = false;
        for (Connection connection : connections) {
            Dialect dialect = dialectOf(connection).orElse(null);
            if (dialect != null && dialect.remembersAbort()) {
                if (isAborted(dialect, connection)) {
                    throw aborted(dialect);
                }
                answered |= trace != null && trace.dialect().name().equals(dialect.name());
            }
        }
        return answered;
    }

    private boolean isAborted(Dialect dialect, Connection connection) {
        try {
            return dialect.isAborted(connection);
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "Cannot tell whether the transaction of the consumer '" + consumer + "' can commit.", e);
        }
    }

    private AbortedTransactionException aborted(Dialect dialect) {
        return new AbortedTransactionException(consumer, dialect, policy);
    }
}
