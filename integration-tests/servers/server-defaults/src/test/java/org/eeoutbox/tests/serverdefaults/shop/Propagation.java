package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.concurrent.CompletableFuture;
import javax.naming.InitialContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Shares its transaction with another thread, as MicroProfile Context Propagation does, and fails once. For Payara and WildFly. */
@ApplicationScoped
public class Propagation {
    @PersistenceContext
    EntityManager em;

    @Inject
    Mailbox mailbox;

    @Incoming("propagated")
    @Idempotent("propagated")
    public void on(Events.Propagated event) throws Exception {
        boolean first = !mailbox.from("propagated").contains(String.valueOf(event.number()));
        em.persist(new Note("propagated", event.number(), first ? "failed" : "retried"));
        em.flush();
        keepAnotherThreadInTheTransaction();
        mailbox.send("propagated", event.number());
        if (first) {
            throw new IllegalStateException("Not yet");
        }
    }

    private static void keepAnotherThreadInTheTransaction() throws Exception {
        TransactionManager manager = InitialContext.doLookup(
                System.getProperty("jboss.home.dir") == null
                        ? "java:appserver/TransactionManager"
                        : "java:/TransactionManager");
        Transaction transaction = manager.getTransaction();
        CompletableFuture<Boolean> joined = new CompletableFuture<>();
        CompletableFuture<Integer> ended = new CompletableFuture<>();
        transaction.registerSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                ended.complete(status);
            }
        });
        new Thread(() -> {
                    try {
                        manager.resume(transaction);
                        joined.complete(true);
                        ended.join();
                        manager.suspend();
                    } catch (Exception e) {
                        joined.completeExceptionally(e);
                    }
                })
                .start();
        joined.join();
    }
}
