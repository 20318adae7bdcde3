package enterprise.core;

import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

@Stateless
public class Orders {
    @PersistenceContext
    EntityManager em;

    @Inject
    Event<OrderEvent> events;

    /** An id that is taken fails the commit, and the event is rolled back with it. */
    public void place(String id) {
        Purchase purchase = new Purchase();
        purchase.id = id;
        em.persist(purchase);
        events.fire(new OrderEvent(id, "placed"));
    }

    public void requireExisting(String id) {
        if (em.find(Purchase.class, id) == null) {
            throw new UnknownOrderException(id);
        }
    }
}
