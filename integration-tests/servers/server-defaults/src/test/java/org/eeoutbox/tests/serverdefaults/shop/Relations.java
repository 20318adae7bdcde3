package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

@ApplicationScoped
public class Relations {
    @PersistenceContext
    EntityManager em;

    @Incoming("purchases")
    @Idempotent("purchases")
    public void book(Events.Purchases event) {
        em.find(Purchase.class, event.number()).getAccount().add(1);
    }

    /** Adds an item by cascade, and at every third event removes the first as an orphan. */
    @Incoming("collections")
    @Idempotent("collections")
    public void fill(Events.Collections event) {
        Basket basket = em.find(Basket.class, 1);
        basket.getItems().add(new Item(basket, event.number()));
        if (event.number() % 3 == 0) {
            basket.getItems().remove(0);
        }
        em.persist(new Note("collections", event.number(), articles(basket)));
    }

    /** Reaches the basket through the lazy side, from the item that the previous event has added. */
    @Incoming("lazy")
    @Idempotent("lazy")
    public void visit(Events.Lazy event) {
        Basket basket = em.createQuery("SELECT i FROM Item i WHERE i.article = :article", Item.class)
                .setParameter("article", 200 + event.number() - 1)
                .getSingleResult()
                .getBasket();
        Item item = new Item(basket, 200 + event.number());
        basket.getItems().add(item);
        em.persist(item);
        em.persist(new Note(
                "lazy", event.number(), basket.visit() + "/" + basket.getItems().size()));
    }

    /** Removes one of the baskets 11 to 16 with its items, and counts those that can still be found. */
    @Incoming("removals")
    @Idempotent("removals")
    public void remove(Events.Removals event) {
        em.remove(em.find(Basket.class, 10 + event.number()));
        long left = IntStream.rangeClosed(11, 16)
                .filter(id -> id != 10 + event.number() && em.find(Basket.class, id) != null)
                .count();
        em.persist(new Note("removals", event.number(), left));
    }

    @Incoming("inheritance")
    @Idempotent("inheritance")
    public void pay(Events.Inheritance event) {
        em.createQuery("SELECT p FROM Payment p", Payment.class).getResultList().forEach(Payment::remind);
        Payment payment = event.number() % 2 == 1 ? new CardPayment() : new Transfer();
        payment.setAmount(10 * event.number());
        em.persist(payment);
    }

    private static List<Integer> articles(Basket basket) {
        List<Integer> articles = new ArrayList<>();
        for (Item item : basket.getItems()) {
            articles.add(item.getArticle());
        }
        return articles;
    }
}
