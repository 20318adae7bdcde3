package org.eeoutbox.simulation.host;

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
import org.eclipse.persistence.transaction.JTA11TransactionController;
import org.jboss.weld.transaction.spi.TransactionServices;

/** Narayana without sockets, files and timeouts, connected to Weld and EclipseLink. */
public final class Jta implements TransactionServices {

    private static final JTAEnvironmentBean JTA = configure();
    static final TransactionManager MANAGER = JTA.getTransactionManager();
    static final TransactionSynchronizationRegistry REGISTRY = JTA.getTransactionSynchronizationRegistry();
    static final UserTransaction USER = JTA.getUserTransaction();

    /** EclipseLink instantiates this class by name. */
    public static final class Controller extends JTA11TransactionController {
        @Override
        protected TransactionManager acquireTransactionManager() {
            return MANAGER;
        }

        @Override
        protected TransactionSynchronizationRegistry acquireTransactionSynchronizationRegistry() {
            return REGISTRY;
        }
    }

    Jta() {}

    private static JTAEnvironmentBean configure() {
        arjPropertyManager.getCoreEnvironmentBean().setProcessImplementationClassName(UuidProcessId.class.getName());
        arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
        arjPropertyManager.getCoordinatorEnvironmentBean().setDefaultTimeout(0);
        BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class)
                .setObjectStoreType(VolatileStore.class.getName());
        BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, "communicationStore")
                .setObjectStoreType(VolatileStore.class.getName());
        return jtaPropertyManager.getJTAEnvironmentBean();
    }

    /** Whether the thread has a transaction. */
    public static boolean isOpen() {
        int status = REGISTRY.getTransactionStatus();
        return status == Status.STATUS_ACTIVE
                || status == Status.STATUS_MARKED_ROLLBACK
                || status == Status.STATUS_PREPARING;
    }

    @Override
    public void registerSynchronization(Synchronization observer) {
        try {
            MANAGER.getTransaction().registerSynchronization(observer);
        } catch (RollbackException | SystemException e) {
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
