package org.eeoutbox.quarkus.internal;

import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import org.hibernate.FlushMode;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;

/**
 * Gives the outbox's last steps of a transaction what a server gives them: a session that was flushed after all observers. Thread-safe.
 *
 * <p>Quarkus flushes in the order of registration. Since the outbox opens the session early, that is before the
 * {@code BEFORE_COMPLETION} observers, whose changes to entities would be lost. Hibernate then also releases its connection, and
 * the pool would warn of the one that the outbox takes afterwards.
 */
record FlushingRegistry(TransactionSynchronizationRegistry registry, EntityManager em)
        implements TransactionSynchronizationRegistry {

    /** The session is taken now, since it could no longer join the transaction later. */
    @Override
    public void registerInterposedSynchronization(Synchronization step) {
        SessionImplementor session = em.unwrap(SessionImplementor.class);
        registry.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                flushOnce(session);
                step.beforeCompletion();
                session.getJdbcCoordinator().getLogicalConnection().beforeTransactionCompletion();
            }

            @Override
            public void afterCompletion(int status) {
                step.afterCompletion(status);
            }
        });
    }

    private void flushOnce(SessionImplementor session) {
        if (getTransactionStatus() == Status.STATUS_ACTIVE
                && getResource(FlushingRegistry.class) == null
                && session.getHibernateFlushMode() != FlushMode.MANUAL) {
            putResource(FlushingRegistry.class, true);
            session.flush();
            session.getActionQueue().beforeTransactionCompletion();
        }
    }

    @Override
    public @Nullable Object getTransactionKey() {
        return registry.getTransactionKey();
    }

    @Override
    public void putResource(Object key, Object value) {
        registry.putResource(key, value);
    }

    @Override
    public @Nullable Object getResource(Object key) {
        return registry.getResource(key);
    }

    @Override
    public int getTransactionStatus() {
        return registry.getTransactionStatus();
    }

    @Override
    public void setRollbackOnly() {
        registry.setRollbackOnly();
    }

    @Override
    public boolean getRollbackOnly() {
        return registry.getRollbackOnly();
    }
}
