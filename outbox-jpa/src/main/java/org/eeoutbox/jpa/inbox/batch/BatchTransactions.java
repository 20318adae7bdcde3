package org.eeoutbox.jpa.inbox.batch;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.util.function.Predicate;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.jpa.capture.CaptureDeployment;
import org.eeoutbox.jpa.inbox.tenant.TenantHook;
import org.eeoutbox.jpa.inbox.transaction.OwnTransaction;
import org.eeoutbox.jpa.server.payara.PayaraEnlistment;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.stores.CurrentStore;

/**
 * Runs the JTA transactions of {@linkplain InboxBatch batches}.
 *
 * <p>A consumer gets its events singly wherever a batch could change the result:
 *
 * <ul>
 *   <li>Without the inbox, its effects could repeat.
 *   <li>With {@code @Retry}, {@code @Fallback} or a transaction of its own, it could not share the transaction.
 *   <li>A singleton EJB's write lock could deadlock with the batch's row locks.
 *   <li>A transactional observer would get detached entities, and the outcome of other calls.
 *   <li>The calls would share a transaction-scoped bean, or a second JTA unit's persistence context.
 *   <li>Hibernate's optimistic lock modes, Envers and Hibernate Search act once, at the commit.
 *   <li>EclipseLink would compare a merged entity with a stale copy in its shared cache. With cache coordination, other
 *       nodes would not refresh their caches.
 *   <li>A call that commits or rolls back its connection would end the other calls' transaction too.
 *   <li>With {@code attempts.max=1}, a call could act on {@code isLastAttempt()} and then be repeated.
 *   <li>After a call has changed the current tenant, the next would run as the wrong tenant.
 * </ul>
 *
 * <p>Most of these reasons show only during a call. That batch is rolled back without using an attempt, and the
 * consumer gets its events singly until the next deployment. In that one call, {@code isLastAttempt()} throws. So does
 * {@code fire}, if an {@code AFTER_FAILURE} or {@code AFTER_COMPLETION} observer would be notified of the rollback.
 */
@ApplicationScoped
@SuppressWarnings("NullAway.Init")
public class BatchTransactions {

    @Inject
    private HostModule host;

    @Inject
    private BeanManager beans;

    @Inject
    private BatchExtension extension;

    @Inject
    private CaptureDeployment outbox;

    @Inject
    private OwnTransaction ownTransaction;

    @Inject
    private CurrentStore stores;

    @Inject
    private TenantHook hook;

    /** For CDI. */
    protected BatchTransactions() {}

    /**
     * Runs a batch's calls in one transaction, and returns whether their events may be acked. Implements {@link
     * org.eeoutbox.internal.consumer.ConsumerSupport#share}.
     */
    public boolean run(Predicate<SharedTransaction> calls) {
        InboxBatch batch = new InboxBatch(host, ownTransaction, hook, stores, () -> extension.usedBean(beans));
        outbox.otherUnit()
                .ifPresent(unit -> batch.noteDifference(
                        "its calls would share the persistence context of the unit '" + unit + "'"));
        try {
            ownTransaction.call(() -> batch.run(calls));
        } catch (Exception e) {
            if (!batch.isDeclined()) {
                throw e;
            }
        } finally {
            PayaraEnlistment.reset();
        }
        return batch.finish();
    }
}
