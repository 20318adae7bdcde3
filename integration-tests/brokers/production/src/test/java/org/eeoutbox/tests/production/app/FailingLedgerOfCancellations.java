package org.eeoutbox.tests.production.app;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** The first release of {@link LedgerOfCancellations}. */
@ApplicationScoped
public class FailingLedgerOfCancellations {

    @Incoming("orders")
    @Idempotent("ledger")
    public void on(Cancellations.OrderCancelled event) {
        throw new IllegalStateException("This release has a bug.");
    }

    @Incoming("invoices")
    @Idempotent("ledger")
    public void on(Cancellations.InvoiceCancelled event) {
        throw new IllegalStateException("This release has a bug.");
    }
}
