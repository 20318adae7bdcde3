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

/** Runs the JTA transactions of {@linkplain InboxBatch batches}. */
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
