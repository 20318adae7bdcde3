package org.eeoutbox.tests.production.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Further methods of the ledger. */
@ApplicationScoped
public class LedgerOfCancellations {
    @Inject
    TwoChannels effects;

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
        effects.store(consumer, order, Cancellations.CANCELLED);
    }
}
