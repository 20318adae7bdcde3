package org.eeoutbox.console.roles;

import jakarta.annotation.Resource;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** The protected EJB that the sample of docs/topics/security.md calls. Notes each call with its caller. */
@Stateless
public class Invoices {
    @PersistenceContext
    EntityManager em;

    @Resource
    SessionContext context;

    @RolesAllowed("billing")
    public void create(OrderPlaced order) {
        insert("invoice");
    }

    @PermitAll
    public void noteDenial() {
        insert("denial");
    }

    private void insert(String kind) {
        em.createNativeQuery("INSERT INTO invoice_call (line) VALUES (?)")
                .setParameter(1, kind + " for " + context.getCallerPrincipal().getName())
                .executeUpdate();
    }
}
