package org.eeoutbox.tests.delivery;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** An application whose effects name their transaction. Tests script what the call of an event does besides. */
public final class Ledger {

    static final List<String> CALLS = new CopyOnWriteArrayList<>();
    static final Map<String, Script> SCRIPTS = new ConcurrentHashMap<>();

    private Ledger() {}

    interface Script {
        void run(Books books) throws Exception;
    }

    static void reset() {
        CALLS.clear();
        SCRIPTS.clear();
        Effects.create();
        Effects.update("ALTER TABLE effect ADD tx varchar(36)");
    }

    /** The committed effects, by transaction. */
    static List<String> transactions() {
        return Effects.strings(
                "SELECT LISTAGG(name, ' ') WITHIN GROUP (ORDER BY id) FROM effect GROUP BY tx ORDER BY MIN(id)");
    }

    static TransactionSynchronizationRegistry registry() throws NamingException {
        return InitialContext.doLookup("java:comp/TransactionSynchronizationRegistry");
    }

    @ConsumedEvent(type = "paid")
    public record Paid(String name) {}

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id, String name) {}

    @Outboxed(aggregate = "order", type = "booked", channel = "bookings")
    public record Booked(@AggregateId String id, String name) {}

    @Entity(name = "Account")
    public static class Account {
        @Id
        String id;

        int balance;
    }

    @RequestScoped
    public static class Request {
        private int calls;

        int count() {
            return ++calls;
        }
    }

    @ApplicationScoped
    public static class Books {
        @PersistenceContext
        EntityManager em;

        @Inject
        Event<Booked> booked;

        @Inject
        Request request;

        EntityManager em() {
            return em;
        }

        void fire(Booked event) {
            booked.fire(event);
        }

        void book(String name) throws Exception {
            CALLS.add(name);
            if (request.count() > 1) {
                throw new IllegalStateException("Two calls share a request.");
            }
            if (registry().getResource(Books.class) == null) {
                registry().putResource(Books.class, UUID.randomUUID().toString());
            }
            Effects.update(
                    "INSERT INTO effect (name, tx) VALUES (?, ?)",
                    name,
                    registry().getResource(Books.class));
            SCRIPTS.getOrDefault(name, books -> {}).run(this);
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Filtered {}

    @Filtered
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    public static class Filter {
        @AroundInvoke
        Object filter(InvocationContext call) throws Exception {
            return call.getParameters()[0].equals(new Paid("filtered1")) ? null : call.proceed();
        }
    }

    @ApplicationScoped
    public static class Consumers {
        @Inject
        Books books;

        @Incoming("payments")
        @Idempotent("billing")
        @Filtered
        public void paid(Paid event, EventMetadata metadata) throws Exception {
            if (event.name().equals("asks2")) {
                CALLS.add(metadata.isLastAttempt() ? "last" : "not last");
            }
            books.book(event.name());
        }

        @Incoming("parking")
        @Idempotent("parking")
        public void parks(Paid event) throws Exception {
            books.book(event.name());
        }

        @Incoming("slow")
        @Idempotent("slow")
        public void slow(Paid event) throws Exception {
            books.book(event.name());
        }

        @Incoming("timed")
        @Idempotent("timed")
        public void timed(Paid event) throws Exception {
            books.book(event.name());
        }

        @Incoming("mixed")
        @Idempotent("shared")
        @Transactional
        public void shared(Paid event) throws Exception {
            books.book(event.name());
        }

        @Incoming("mixed")
        @Idempotent("apart")
        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void apart(Paid event) throws Exception {
            books.book("apart-" + event.name());
        }

        @Incoming("mixed")
        @Transactional
        public void withoutInbox(Paid event) throws Exception {
            books.book("plain-" + event.name());
        }

        @Incoming("orders")
        @Idempotent("orders")
        public void placed(Placed event) throws Exception {
            books.book(event.name());
        }

        @Incoming("bookings")
        @Idempotent("bookings")
        public void booked(Booked event) throws Exception {
            books.book(event.name());
        }
    }
}
