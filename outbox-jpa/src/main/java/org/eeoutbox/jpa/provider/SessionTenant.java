package org.eeoutbox.jpa.provider;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The tenant that a provider has chosen for a persistence context when it was opened. Confined to one thread. */
@NullMarked
public interface SessionTenant {

    /**
     * Both tenants as the provider names them, which may differ from the outbox's names.
     *
     * @param opened the one whose rows the context reads and writes
     * @param current the one that a new context would get
     */
    record Mismatch(Object opened, Object current) {}

    /**
     * Compares the context's tenant with the application's current answer to the provider.
     *
     * @param tenant the outbox's name for the thread's tenant
     * @return empty also if the application gives no answer, or if the context may access all tenants
     */
    Optional<Mismatch> mismatch(String tenant) throws ReflectiveOperationException;

    /** Whether the context manages any entity. Finding one of those takes no query. */
    boolean hasEntities() throws ReflectiveOperationException;

    /** Runs the action whenever the context reads from the database or the shared cache, or writes. */
    void onAccess(Runnable action) throws ReflectiveOperationException;
}
