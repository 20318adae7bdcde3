package org.eeoutbox.console.roles;

import jakarta.ejb.EJBAccessException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** An ordinary consumer that calls the protected EJB. */
@ApplicationScoped
public class WithoutRole {
    @Inject
    Invoices invoices;

    @Incoming("orders")
    public void on(OrderPlaced event) {
        try {
            invoices.create(event);
        } catch (EJBAccessException e) {
            invoices.noteDenial();
        }
    }
}
