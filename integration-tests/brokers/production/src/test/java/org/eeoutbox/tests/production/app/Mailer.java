package org.eeoutbox.tests.production.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

@ApplicationScoped
@NullMarked
public class Mailer {
    @Inject
    TwoChannels effects;

    @Incoming("orders")
    @Idempotent("mailer")
    public void onOrder(OrderChanged event) {
        effects.store("orders@mailer", event.order(), event.version());
    }

    @Incoming("invoices")
    @Idempotent("mailer")
    public void onInvoice(TwoChannels.InvoiceChanged event) {
        effects.store("invoices@mailer", event.order(), event.version());
    }
}
