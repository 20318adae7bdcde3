package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionScoped;
import java.io.Serializable;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

@ApplicationScoped
public class Scopes {
    @TransactionScoped
    public static class PerTransaction implements Serializable {
        private static final long serialVersionUID = 1;

        private int uses;

        public int use() {
            return ++uses;
        }
    }

    @RequestScoped
    public static class PerRequest {
        private int uses;

        public int use() {
            return ++uses;
        }
    }

    @PersistenceContext
    EntityManager em;

    @Inject
    PerTransaction transaction;

    @Inject
    PerRequest request;

    @Incoming("transaction-scoped")
    @Idempotent("transaction-scoped")
    public void inTransaction(Events.InTransaction event) {
        transaction.use();
        em.persist(new Note("transaction-scoped", event.number(), transaction.use()));
    }

    @Incoming("request-scoped")
    @Idempotent("request-scoped")
    public void inRequest(Events.InRequest event) {
        request.use();
        em.persist(new Note("request-scoped", event.number(), request.use()));
    }
}
