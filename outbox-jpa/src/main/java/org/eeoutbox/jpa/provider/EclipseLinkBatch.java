package org.eeoutbox.jpa.provider;

import static org.eeoutbox.internal.reflect.Reflection.call;
import static org.eeoutbox.internal.reflect.Reflection.get;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/**
 * A batch on EclipseLink. After a clear, EclipseLink reads the classes that the transaction has changed from the database, but
 * serves all others from the shared cache, together with the stale entities that they refer to. JPA's retrieve mode does not
 * reach relations, and only one set of classes in the unit of work does.
 *
 * @param work the transaction's {@code RepeatableWriteUnitOfWork}
 * @param cache the {@code IdentityMapAccessor} of the shared cache
 */
record EclipseLinkBatch(Object work, Object cache) implements BatchContext {

    /**
     * EclipseLink asks this set whether a class must be read from the database, and iterates over it to invalidate classes at the
     * commit. So the batch reads everything from the database, and still invalidates only what it has changed.
     */
    private static final class ChangedClasses extends HashSet<Object> {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean contains(@Nullable Object descriptor) {
            return true;
        }
    }

    static BatchContext begin(Object entityManager) throws ReflectiveOperationException {
        Object work = get(entityManager, "getUnitOfWork");
        Object session = get(work, "getParent");
        if ((Boolean) get(session, "shouldPropagateChanges")) {
            return () ->
                    Optional.of("EclipseLink's cache coordination would not report a batch's changes to other nodes");
        }
        call(work, "setFlushClearCache", "DropInvalidate");
        Reflection.field(work, "classesToBeInvalidated").set(work, new ChangedClasses());
        get(work, "getOptimisticReadLockObjects"); // If flushed() could not work, the calls are delivered singly.
        return new EclipseLinkBatch(work, get(session, "getIdentityMapAccessor"));
    }

    /** Until the commit, every flush treats a locked entity as changed, and runs its {@code @PreUpdate} callbacks again. */
    @Override
    public void flushed() {
        try {
            ((Map<?, ?>) get(work, "getOptimisticReadLockObjects")).clear();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot end the optimistic locks of a batch's call.", e);
        }
    }

    /** A merge looks into the shared cache whatever the set says, and then writes only what differs from that stale copy. */
    @Override
    @SuppressWarnings("ReferenceEquality") // A new entity has an original too, but not the cache's.
    public Optional<String> difference() {
        try {
            for (Object original : ((Map<?, ?>) get(work, "getCloneToOriginals")).values()) {
                if (call(cache, "getFromIdentityMap", original) == original) {
                    return Optional.of("EclipseLink serves it a "
                            + original.getClass().getName() + " from the shared cache, as it does for a merge");
                }
            }
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            return BatchContext.unsupported(e);
        }
    }
}
