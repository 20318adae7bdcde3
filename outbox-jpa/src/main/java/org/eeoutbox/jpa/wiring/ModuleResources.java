package org.eeoutbox.jpa.wiring;

import jakarta.annotation.Resource;
import jakarta.persistence.EntityManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import org.jspecify.annotations.NullMarked;

/**
 * The container's resources. A server resolves them for the module that contains the bean's class, so a WAR and an EJB
 * jar each have their own subclass.
 *
 * <p>Code that outbox-starter-ear has generated extends this class, so it must keep its name.
 */
@NullMarked
public abstract class ModuleResources {
    @Resource
    private TransactionSynchronizationRegistry registry;

    /** For CDI. */
    protected ModuleResources() {}

    /** The container-managed EntityManager of the outbox's persistence unit. */
    public abstract EntityManager entityManager();

    /** The registry of the container's transaction manager. */
    public TransactionSynchronizationRegistry registry() {
        return registry;
    }
}
