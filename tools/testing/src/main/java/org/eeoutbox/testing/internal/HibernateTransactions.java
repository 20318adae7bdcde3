package org.eeoutbox.testing.internal;

import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import org.hibernate.engine.transaction.jta.platform.internal.AbstractJtaPlatform;

/** Connects Hibernate, which instantiates this class by name, to Narayana. */
public final class HibernateTransactions extends AbstractJtaPlatform {
    private static final long serialVersionUID = 1L;

    @Override
    protected TransactionManager locateTransactionManager() {
        return NarayanaServices.MANAGER;
    }

    @Override
    protected UserTransaction locateUserTransaction() {
        return NarayanaServices.USER;
    }

    /** Interposed, as on a server, so that Hibernate flushes after the {@code BEFORE_COMPLETION} observers. */
    @Override
    public void registerSynchronization(Synchronization flush) {
        NarayanaServices.REGISTRY.registerInterposedSynchronization(flush);
    }
}
