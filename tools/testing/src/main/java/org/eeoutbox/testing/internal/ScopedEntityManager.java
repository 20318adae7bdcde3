package org.eeoutbox.testing.internal;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.TransactionRequiredException;
import jakarta.transaction.Synchronization;
import java.lang.reflect.Method;
import java.util.Set;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/** A transaction-scoped persistence context. Outside a transaction, each call gets an empty context. */
record ScopedEntityManager(EntityManagerFactory factory) {
    private static final Set<String> WRITES = Set.of("persist", "merge", "remove", "refresh", "lock", "flush");

    @Nullable
    Object call(Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("close")) {
            throw new IllegalStateException("A container-managed EntityManager cannot be closed.");
        }
        if (!NarayanaServices.isOpen() && WRITES.contains(method.getName())) {
            throw new TransactionRequiredException("EntityManager." + method.getName() + " needs a transaction.");
        }
        // A query outlives this call, so its entity manager stays open until the factory closes.
        return Reflection.forward(
                method, NarayanaServices.isOpen() ? ofTransaction() : factory.createEntityManager(), arguments);
    }

    private EntityManager ofTransaction() {
        if (NarayanaServices.REGISTRY.getResource(this) instanceof EntityManager known) {
            return known;
        }
        EntityManager created = factory.createEntityManager();
        NarayanaServices.REGISTRY.putResource(this, created);
        if (!NarayanaServices.REGISTRY.getRollbackOnly()) {
            NarayanaServices.REGISTRY.registerInterposedSynchronization(new Closing(created));
        }
        return created;
    }

    private record Closing(EntityManager em) implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            em.close();
        }
    }
}
