package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.jspecify.annotations.NullMarked;

/** Reads the sales, and knows nothing of the outbox. */
@NullMarked
@ApplicationScoped
@Path("report")
@SuppressWarnings("NullAway.Init")
public class SalesReport {
    @PersistenceContext
    EntityManager em;

    @GET
    public String ids() {
        return String.join(
                ",", em.createQuery("SELECT s.id FROM Sale s", String.class).getResultList());
    }
}
