package org.eeoutbox.tests.ear;

import jakarta.enterprise.context.Dependent;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.jspecify.annotations.NullMarked;

/** Writes a consumer's effect through the persistence unit of its WAR. */
@NullMarked
@Dependent
public class Effects {

    @PersistenceContext
    EntityManager em;

    void insert(String consumer, String id) {
        em.createNativeQuery("INSERT INTO ear_effect (consumer, id) VALUES (?, ?)")
                .setParameter(1, consumer)
                .setParameter(2, id)
                .executeUpdate();
    }
}
