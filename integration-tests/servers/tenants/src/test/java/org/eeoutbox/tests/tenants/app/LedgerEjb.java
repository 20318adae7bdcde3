package org.eeoutbox.tests.tenants.app;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** The session bean of {@link Secured}. WildFly accepts only top-level classes. */
@Stateless
public class LedgerEjb {
    @Inject
    Secured.Ledger ledger;

    @Secured.Checked
    @Incoming("ejb")
    public void on(Secured.ToEjb event) {
        ledger.credit(event.account(), event.amount());
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void credit(long account, long amount) {
        ledger.credit(account, amount);
    }
}
