package org.eeoutbox.testing.internal;

import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import org.eclipse.persistence.transaction.JTA11TransactionController;

/** Connects EclipseLink, which instantiates this class by name, to Narayana. */
public final class EclipseLinkTransactions extends JTA11TransactionController {
    @Override
    protected TransactionManager acquireTransactionManager() {
        return NarayanaServices.MANAGER;
    }

    @Override
    protected TransactionSynchronizationRegistry acquireTransactionSynchronizationRegistry() {
        return NarayanaServices.REGISTRY;
    }
}
