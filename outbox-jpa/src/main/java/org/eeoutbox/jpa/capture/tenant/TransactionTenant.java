package org.eeoutbox.jpa.capture.tenant;

import jakarta.persistence.EntityManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.provider.JpaProvider;
import org.eeoutbox.jpa.provider.SessionTenant;
import org.jspecify.annotations.Nullable;

/**
 * Binds a transaction to the tenant of its persistence context. The provider keeps that tenant whatever the thread does later, so
 * after a switch the application reads and writes one tenant's rows while it fires another's events.
 *
 * <p>A switch is accepted only with evidence that this has not happened: the context holds no entity, and the application has not
 * used it between the binding and the commit. Used by the transaction's thread only.
 */
public final class TransactionTenant {

    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private final TransactionSynchronizationRegistry registry;
    private @Nullable SessionTenant bound;
    private boolean accessed;

    /** The first switch that was accepted, as the beginning of an error message. */
    private @Nullable String switched;

    private TransactionTenant(TransactionSynchronizationRegistry registry) {
        this.registry = registry;
    }

    /** Returns the instance of the thread's transaction, and creates it at the first call. */
    public static TransactionTenant of(TransactionSynchronizationRegistry registry) {
        if (registry.getResource(TransactionTenant.class) instanceof TransactionTenant known) {
            return known;
        }
        TransactionTenant created = new TransactionTenant(registry);
        registry.putResource(TransactionTenant.class, created);
        return created;
    }

    /**
     * Checks that the thread's tenant may act in the transaction.
     *
     * @param action begins the message, as in "The event x was fired"
     * @throws OutboxCaptureException if not; the transaction is marked for rollback, since a timer may catch this and go on
     */
    public void check(EntityManager em, String tenant, Supplier<String> action) {
        try {
            SessionTenant session = JpaProvider.of(em).tenant().orElse(null);
            if (session == null) {
                return;
            }
            Optional<String> problem = session.mismatch(tenant)
                    .map(found -> action.get() + " as the tenant '" + tenant + "', but the transaction's persistence"
                            + " context was opened for '" + found.opened() + "' and not for '" + found.current() + "'");
            if (problem.isPresent()) {
                if (!session.equals(bound) || isUsed(session)) {
                    throw rollBack(problem.get());
                }
                switched = switched == null ? problem.get() : switched;
            } else if (bound == null) {
                session.onAccess(() -> accessed = true);
                bound = session;
            }
        } catch (ReflectiveOperationException e) {
            warn(e);
        }
    }

    /** Call it after the flush and before the events are written. The application may have used the context after its last event. */
    public void checkAtCommit() {
        String problem = switched;
        switched = null;
        try {
            if (problem != null && bound != null && isUsed(bound)) {
                throw rollBack(problem);
            }
        } catch (ReflectiveOperationException e) {
            warn(e);
        }
    }

    /** Runs the outbox's own statements, which touch no rows of the application. */
    public <T> T ownStatements(Supplier<T> statements) {
        boolean before = accessed;
        try {
            return statements.get();
        } finally {
            accessed = before;
        }
    }

    private boolean isUsed(SessionTenant session) throws ReflectiveOperationException {
        return accessed || session.hasEntities();
    }

    private OutboxCaptureException rollBack(String problem) {
        registry.setRollbackOnly();
        return new OutboxCaptureException(
                problem + ", so it reads and writes the wrong tenant's rows. The transaction is"
                        + " rolled back. Begin a transaction for each tenant, inside Tenants.runAs(); an EJB timer needs"
                        + " @TransactionAttribute(NOT_SUPPORTED) for that. To fire for another tenant on purpose, see"
                        + " docs/topics/tenants/timers.md.");
    }

    private static void warn(ReflectiveOperationException cause) {
        if (!WARNED.getAndSet(true)) {
            Log.named("org.eeoutbox.capture")
                    .log(
                            System.Logger.Level.WARNING,
                            "OUTBOX-173 This version of the JPA provider does not show the tenant of a persistence"
                                    + " context, so a change of tenant within a transaction goes unnoticed. Begin each"
                                    + " transaction inside Tenants.runAs().",
                            cause);
        }
    }
}
