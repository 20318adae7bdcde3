package org.eeoutbox.tests.production.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Further methods of the ledger, which fail in a release with {@code shop.bug=true}. */
@ApplicationScoped
public class LedgerOfCancellations {
    @Inject
    TwoChannels effects;

    @Inject
    @ConfigProperty(name = "shop.bug")
    boolean bug;

    @Incoming("orders")
    @Idempotent("ledger")
    public void on(Cancellations.OrderCancelled event) {
        store("orders@ledger", event.order());
    }

    @Incoming("invoices")
    @Idempotent("ledger")
    public void on(Cancellations.InvoiceCancelled event) {
        store("invoices@ledger", event.order());
    }

    private void store(String consumer, int order) {
        if (bug) {
            throw new IllegalStateException("This release has a bug.");
        }
        effects.store(consumer, order, Cancellations.CANCELLED);
    }
}
