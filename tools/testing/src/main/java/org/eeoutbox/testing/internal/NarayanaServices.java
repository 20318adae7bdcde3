package org.eeoutbox.testing.internal;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.internal.arjuna.objectstore.VolatileStore;
import com.arjuna.ats.internal.arjuna.utils.UuidProcessId;
import com.arjuna.ats.jta.common.JTAEnvironmentBean;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import org.jboss.weld.transaction.spi.TransactionServices;

/** Narayana, set up to open no socket and write no file, and connected to Weld's transactional observers. */
final class NarayanaServices implements TransactionServices {
    private static final JTAEnvironmentBean JTA = configure();
    static final TransactionManager MANAGER = JTA.getTransactionManager();
    static final TransactionSynchronizationRegistry REGISTRY = JTA.getTransactionSynchronizationRegistry();
    static final UserTransaction USER = JTA.getUserTransaction();

    private static JTAEnvironmentBean configure() {
        arjPropertyManager.getCoreEnvironmentBean().setProcessImplementationClassName(UuidProcessId.class.getName());
        arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
        // A breakpoint must not roll the transaction back.
        arjPropertyManager.getCoordinatorEnvironmentBean().setDefaultTimeout(0);
        BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class)
                .setObjectStoreType(VolatileStore.class.getName());
        BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, "communicationStore")
                .setObjectStoreType(VolatileStore.class.getName());
        return jtaPropertyManager.getJTAEnvironmentBean();
    }

    static boolean isOpen() {
        return switch (REGISTRY.getTransactionStatus()) {
            case Status.STATUS_ACTIVE, Status.STATUS_MARKED_ROLLBACK, Status.STATUS_PREPARING -> true;
            default -> false;
        };
    }

    static void rollBackIfOpen() throws SystemException {
        if (MANAGER.getTransaction() != null) {
            MANAGER.rollback();
        }
    }

    @Override
    public void registerSynchronization(Synchronization observer) {
        try {
            MANAGER.getTransaction().registerSynchronization(observer);
        } catch (RollbackException | SystemException | IllegalStateException e) {
            // If the cause shows that the transaction is ending, Weld notifies the observers at once, as on a server.
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean isTransactionActive() {
        return isOpen();
    }

    @Override
    public UserTransaction getUserTransaction() {
        return USER;
    }

    @Override
    public void cleanup() {}
}
