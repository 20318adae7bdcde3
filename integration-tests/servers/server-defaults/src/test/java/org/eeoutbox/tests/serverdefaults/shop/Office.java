package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.Arrays;
import java.util.List;
import org.eeoutbox.Outboxed;

/** The transactions that requests begin. */
@ApplicationScoped
public class Office {
    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Object> events;

    /** Fires a channel's events with the numbers from first to last, in turn for each aggregate. */
    @Transactional
    public void fire(String channel, int first, int last, int aggregates) throws ReflectiveOperationException {
        Class<?> type = Arrays.stream(Events.class.getClasses())
                .filter(each -> each.getAnnotation(Outboxed.class).channel().equals(channel))
                .findFirst()
                .orElseThrow();
        for (int number = first; number <= last; number++) {
            events.fire(type.getConstructor(String.class, int.class).newInstance("key-" + number % aggregates, number));
        }
    }

    /** Fills the shared cache as earlier requests would have. */
    @Transactional
    public void browse() {
        for (Class<?> type :
                List.of(Account.class, Purchase.class, Contract.class, Parcel.class, Stock.class, Tally.class)) {
            em.createQuery("SELECT e FROM " + type.getSimpleName() + " e", type).getResultList();
        }
        em.createQuery("SELECT b FROM Basket b LEFT JOIN FETCH b.items", Basket.class)
                .getResultList();
    }

    public boolean isCached() {
        return em.getEntityManagerFactory().getCache().contains(Account.class, 1);
    }
}
