package org.eeoutbox.jpa.inbox.batch;

import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.AbortPolicy;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.jpa.capture.Capture;
import org.eeoutbox.jpa.inbox.tenant.TenantHook;
import org.eeoutbox.jpa.inbox.tenant.TenantRecipient;
import org.eeoutbox.jpa.inbox.transaction.CommitProof;
import org.eeoutbox.jpa.inbox.transaction.OwnTransaction;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.provider.BatchContext;
import org.eeoutbox.jpa.provider.JpaProvider;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.stores.CurrentStore;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of one batch. A call can commit or roll back its connection without JTA noticing, so two rules hold:
 *
 * <ol>
 *   <li>An event's key is stored just before its call, by the inbox's ordinary path, and all that the call does is written before
 *       the next one begins. So whenever the transaction ends, each earlier event has both its key and its effects, or neither.
 *   <li>The batch is acked only if it has committed the database transaction that it began. That is checked after each call, and
 *       before the commit. Otherwise its events are delivered singly, and the inbox skips those that are done.
 * </ol>
 *
 * <p>If a call has committed, the batch commits what that call wrote afterwards, and ends. If a call has rolled back, so
 * does the batch. One case differs from single delivery: a call rolls back, and then makes further writes durable by itself.
 * With a later commit, these writes repeat once. In auto-commit they do not repeat, but they precede the effects of the
 * batch's earlier events. pgjdbc 42.7.13 and later are in auto-commit after an SQL {@code ROLLBACK} in an XA transaction.
 */
public final class InboxBatch implements SharedTransaction, Synchronization {

    private static final ScopedValue<InboxBatch> CURRENT = ScopedValue.newInstance();

    private final TransactionSynchronizationRegistry registry;
    private final EntityManager em;
    private final OwnTransaction ownTransaction;
    private final TenantHook hook;
    private final CurrentStore stores;
    private final Supplier<Optional<String>> usedBean;
    private final BatchConnection connection;
    private final List<Runnable> afterCommit = new ArrayList<>();
    private String consumer = "";
    private int lockTimeoutSeconds;
    private BatchContext context = Optional::empty;
    private Optional<String> difference = Optional.empty();

    /** Queries whether the current call's inbox key still exists. It is null until the inbox has stored that key. */
    private @Nullable Predicate<CallerSql> key;

    private boolean callCommitted;
    private boolean declined;
    private volatile boolean committing;
    private volatile boolean committed;

    /**
     * Creates a batch whose transaction has not begun yet.
     *
     * @param usedBean describes a transaction-scoped bean that the thread's transaction has used
     */
    InboxBatch(
            HostModule host,
            OwnTransaction ownTransaction,
            TenantHook hook,
            CurrentStore stores,
            Supplier<Optional<String>> usedBean) {
        this.registry = host.registry();
        this.em = host.entityManager();
        this.ownTransaction = ownTransaction;
        this.hook = hook;
        this.stores = stores;
        this.usedBean = usedBean;
        this.connection = new BatchConnection(em);
    }

    /** The batch in whose transaction this thread is calling a consumer. */
    public static Optional<InboxBatch> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()).filter(InboxBatch::isCurrent) : Optional.empty();
    }

    /**
     * Runs the batch's calls in the thread's transaction, and returns whether it should commit. Otherwise marks it for
     * rollback explicitly, since Payara would commit after an {@code Error}.
     */
    boolean run(Predicate<SharedTransaction> calls) {
        try {
            registry.putResource(InboxBatch.class, this);
            registry.registerInterposedSynchronization(this);
            ScopedValue.where(CURRENT, this).run(() -> callAndProve(calls));
        } finally {
            if (!committing) {
                connection.release();
                if (registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
                    registry.setRollbackOnly();
                }
            }
        }
        return committing;
    }

    private void callAndProve(Predicate<SharedTransaction> calls) {
        declined = !calls.test(this);
        if (!declined) {
            // A batch never accepts an aborted transaction, because the abort has also undone the other calls'
            // writes.
            new CommitProof(
                            registry,
                            consumer,
                            new AbortPolicy(Setting.INBOX_ABORTED_TRANSACTION.key(consumer), false),
                            null)
                    .require();
            registry.registerInterposedSynchronization(new LastStep());
            committing = true;
        }
    }

    /** Whether the code that ran the batch's calls has requested a rollback, by returning false. */
    boolean isDeclined() {
        return declined;
    }

    /**
     * Runs the after-commit actions if the batch has committed, and returns whether its events may be acked. Must be
     * called after the transaction has ended.
     */
    boolean finish() {
        if (committed) {
            afterCommit.forEach(Runnable::run);
        } else if (!declined) {
            throw cannotCommit();
        }
        return committed && !callCommitted;
    }

    private static OutboxTransactionRequiredException cannotCommit() {
        return new OutboxTransactionRequiredException("The transaction of a batch was rolled back, or has timed out.");
    }

    @Override
    public void begin(String consumer, Duration lockTimeout) {
        this.consumer = consumer;
        if (TenantRecipient.current(stores, consumer).schema().dialect().hasStatementTimeouts()) {
            lockTimeoutSeconds = (int) Math.max(1, lockTimeout.toSeconds());
        }
        hook.prepare();
        context = JpaProvider.of(em).beginBatch();
        context.difference().ifPresent(this::noteDifference);
    }

    /** The timeout of the inbox's statements, or 0 for none. */
    public int lockTimeoutSeconds() {
        return lockTimeoutSeconds;
    }

    /**
     * Remembers the inbox key that was just stored for the current call. Further keys within the call come from the
     * application's own use of {@code Inbox}, and are ignored.
     */
    public void received(Schema schema, String name, String id) {
        if (key == null) {
            key = sql -> schema.dialect().stillHas(schema.inboxContext().through(sql), name, id);
            connection.mark(schema.dialect());
        }
    }

    @Override
    public void flush() {
        if (registry.getTransactionStatus() != Status.STATUS_ACTIVE) {
            throw cannotCommit();
        }
        em.flush();
        context.flushed();
    }

    @Override
    public void endCall() {
        flush();
        Capture.flush(registry);
        context.difference().or(usedBean).ifPresent(this::noteDifference);
        em.clear();
        checkTransaction();
        key = null;
    }

    /** Whether a rollback would undo the current call. */
    boolean canRollBack() {
        checkTransaction();
        return !callCommitted;
    }

    /**
     * Detects whether the consumer has ended the database transaction itself, and throws if it has rolled back. If it
     * has left the connection in auto-commit, its later writes are durable, and the check for its inbox key makes the
     * key durable too.
     */
    private void checkTransaction() {
        if (connection.isMarkLost()) {
            if (connection.isAborted()) {
                throw cannotCommit();
            }
            noteDifference("a call has committed or rolled back its transaction, which the other calls would share");
            if (key == null || !connection.ask(key)) {
                throw cannotCommit();
            }
            callCommitted = true;
        }
    }

    @Override
    public boolean hasCallCommitted() {
        return callCommitted;
    }

    @Override
    public boolean isCurrent() {
        return registry.getTransactionStatus() != Status.STATUS_NO_TRANSACTION
                && equals(registry.getResource(InboxBatch.class));
    }

    @Override
    public boolean isCommitting() {
        return committing;
    }

    @Override
    public boolean isCommitted() {
        return committed;
    }

    @Override
    public void noteDifference(String reason) {
        difference = difference.or(() -> Optional.of(reason));
    }

    @Override
    public Optional<String> difference() {
        return difference;
    }

    @Override
    public boolean outside(BooleanSupplier work) {
        return ownTransaction.suspended(work::getAsBoolean);
    }

    @Override
    public void afterCommit(Runnable action) {
        afterCommit.add(action);
    }

    @Override
    public boolean abort() {
        return connection.rollBack();
    }

    @Override
    public void beforeCompletion() {}

    /**
     * Records the transaction's outcome and stops using the connection. After a timeout, WildFly calls this on another
     * thread, and then returns the connection to the pool.
     */
    @Override
    public void afterCompletion(int status) {
        connection.release();
        committed = status == Status.STATUS_COMMITTED;
    }

    /**
     * Checks that no synchronization of the application has ended the database transaction, and so runs after them.
     * After the commit, servers call synchronizations in either order, so this class and the batch both record the outcome.
     */
    private final class LastStep implements Synchronization {

        @Override
        public void beforeCompletion() {
            connection.release();
            if (!callCommitted && connection.isMarkLost(TransactionSql.late(em))) {
                registry.setRollbackOnly();
                throw cannotCommit();
            }
        }

        @Override
        public void afterCompletion(int status) {
            InboxBatch.this.afterCompletion(status);
        }
    }
}
