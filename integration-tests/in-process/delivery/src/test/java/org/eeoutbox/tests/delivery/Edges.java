package org.eeoutbox.tests.delivery;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PreUpdate;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.tests.delivery.Ledger.Books;
import org.eeoutbox.tests.delivery.Ledger.Paid;

/** Further consumers beside the {@link Ledger}'s. */
public final class Edges {

    static final ThreadLocal<String> USER = new ThreadLocal<>();

    private Edges() {}

    @Outboxed(aggregate = "order", type = "shipped", channel = "shipments")
    public record Shipped(@AggregateId String id, String name) {}

    @Entity(name = "Stock")
    public static class Stock {
        @Id
        String id;

        int amount;
        String changedBy;

        @PreUpdate
        void audit() {
            changedBy = String.valueOf(USER.get());
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface AsUser {}

    @AsUser
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    public static class Login {
        @AroundInvoke
        Object login(InvocationContext call) throws Exception {
            USER.set("user-" + ((Paid) call.getParameters()[0]).name());
            try {
                return call.proceed();
            } finally {
                USER.remove();
            }
        }
    }

    @ApplicationScoped
    public static class Helper {
        @Inject
        UserTransaction transaction;

        @Transactional(Transactional.TxType.NOT_SUPPORTED)
        public void limit() throws Exception {
            transaction.setTransactionTimeout(600);
            transaction.begin();
            transaction.commit();
        }
    }

    @ApplicationScoped
    public static class More {
        @Inject
        Books books;

        @Incoming("single")
        @Idempotent("single")
        @AsUser
        public void single(Paid event) throws Exception {
            books.book(event.name());
        }

        @Incoming("batched")
        @Idempotent("batched")
        @AsUser
        public void batched(Paid event) throws Exception {
            books.book(event.name());
        }

        @Incoming("shipments")
        @Idempotent("shipments")
        public void shipped(Shipped event) throws Exception {
            books.book(event.name());
        }
    }
}
