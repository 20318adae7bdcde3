package org.eeoutbox.tests.production.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/** A query of the application that takes longer than the relay's read timeout. */
@ApplicationScoped
@Path("report")
public class Reports {

    @PersistenceContext
    EntityManager em;

    @GET
    @Transactional
    public String report() {
        return (String)
                em.createNativeQuery("SELECT 'complete' FROM pg_sleep(32)").getSingleResult();
    }
}
