package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** Changed only by bulk updates, which evict the whole class from the shared cache. */
@Entity
@Table(name = "tally")
public class Tally {
    @Id
    private String id;

    private int total;

    static void add(EntityManager em, String id, int amount) {
        em.createQuery("UPDATE Tally t SET t.total = t.total + :amount WHERE t.id = :id")
                .setParameter("amount", amount)
                .setParameter("id", id)
                .executeUpdate();
    }

    public int getTotal() {
        return total;
    }
}
