package org.eeoutbox.jpa.provider;

import jakarta.persistence.CacheRetrieveMode;
import jakarta.persistence.CacheStoreMode;
import jakarta.persistence.EntityManager;
import java.lang.reflect.Method;
import java.util.Optional;

/**
 * A batch on Hibernate. Optimistic lock modes, Envers and Hibernate Search queue work for the end of the transaction, which
 * ignores entities that have been detached by then, or treats the batch's changes as one.
 */
record HibernateBatch(Object actionQueue, Method hasWorkAtCommit) implements BatchContext {

    static HibernateBatch begin(EntityManager em) throws ReflectiveOperationException {
        // Hibernate still invalidates what the batch changes.
        em.setProperty("jakarta.persistence.cache.retrieveMode", CacheRetrieveMode.BYPASS);
        em.setProperty("jakarta.persistence.cache.storeMode", CacheStoreMode.BYPASS);
        Object session = em.getDelegate();
        Object queue = session.getClass().getMethod("getActionQueue").invoke(session);
        return new HibernateBatch(queue, queue.getClass().getMethod("hasBeforeTransactionActions"));
    }

    @Override
    public Optional<String> difference() {
        try {
            return (Boolean) hasWorkAtCommit.invoke(actionQueue)
                    ? Optional.of(
                            "it leaves work for Hibernate to do at the commit, as an optimistic lock mode or Envers does")
                    : Optional.empty();
        } catch (ReflectiveOperationException e) {
            return BatchContext.unsupported(e);
        }
    }
}
