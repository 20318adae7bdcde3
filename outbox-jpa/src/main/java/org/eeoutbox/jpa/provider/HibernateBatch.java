package org.eeoutbox.jpa.provider;

import jakarta.persistence.CacheRetrieveMode;
import jakarta.persistence.CacheStoreMode;
import jakarta.persistence.EntityManager;
import java.util.Optional;
import org.eeoutbox.internal.reflect.Reflection;

/**
 * A batch on Hibernate. Optimistic lock modes, Envers and Hibernate Search queue work for the end of the transaction, which
 * ignores entities that have been detached by then, or treats the batch's changes as one.
 */
record HibernateBatch(Object actionQueue) implements BatchContext {

    static HibernateBatch begin(EntityManager em) throws ReflectiveOperationException {
        // Hibernate still invalidates what the batch changes.
        em.setProperty("jakarta.persistence.cache.retrieveMode", CacheRetrieveMode.BYPASS);
        em.setProperty("jakarta.persistence.cache.storeMode", CacheStoreMode.BYPASS);
        return new HibernateBatch(Reflection.get(em.getDelegate(), "getActionQueue"));
    }

    @Override
    public Optional<String> difference() {
        try {
            return (Boolean) Reflection.get(actionQueue, "hasBeforeTransactionActions")
                    ? Optional.of(
                            "it leaves work for Hibernate to do at the commit, as an optimistic lock mode or Envers does")
                    : Optional.empty();
        } catch (ReflectiveOperationException e) {
            return BatchContext.unsupported(e);
        }
    }
}
