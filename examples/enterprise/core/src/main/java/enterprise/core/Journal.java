package enterprise.core;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Records every change of an order, whichever module has fired it. */
@ApplicationScoped
public class Journal {
    @PersistenceContext
    EntityManager em;

    @Incoming("orders")
    @Idempotent("journal")
    public void on(OrderEvent event) {
        JournalEntry entry = new JournalEntry();
        entry.purchase = event.orderId();
        entry.description = event.change();
        em.persist(entry);
    }
}
