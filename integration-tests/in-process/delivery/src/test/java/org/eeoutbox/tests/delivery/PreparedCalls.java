package org.eeoutbox.tests.delivery;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Consumers that show when the outbox decodes their events, which it does as it begins a call or prepares one. */
public class PreparedCalls {

    /** In order, and once for each call that was begun or prepared. */
    static final List<String> DECODED = new CopyOnWriteArrayList<>();

    static final Map<String, Thread> THREADS = new ConcurrentHashMap<>();
    static final List<String> CALLED = new CopyOnWriteArrayList<>();
    static final AtomicInteger OVERLAPS = new AtomicInteger();
    static volatile ThrowingConsumer<String> during;

    private static final AtomicInteger RUNNING = new AtomicInteger();

    @Outboxed(aggregate = "order", type = "paid", channel = "orders")
    public record Fired(@AggregateId String order, String name) {}

    @Outboxed(aggregate = "order", type = "paid", channel = "notes", ordered = false)
    public record Unordered(@AggregateId String order, String name) {}

    @ConsumedEvent(type = "paid")
    public record Paid(String name) {
        public Paid {
            THREADS.put(name, Thread.currentThread());
            DECODED.add(name);
        }
    }

    @Entity(name = "Takings")
    public static class Takings {
        @Id
        String id;

        int orders;
    }

    @ApplicationScoped
    public static class Till {
        @PersistenceContext
        EntityManager em;

        void count(Paid event) throws Exception {
            OVERLAPS.addAndGet(RUNNING.getAndIncrement());
            try {
                CALLED.add(event.name());
                Takings takings = em.find(Takings.class, "today");
                during.accept(event.name());
                takings.orders++;
            } catch (Throwable e) {
                throw new Exception(e);
            } finally {
                RUNNING.decrementAndGet();
            }
        }

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        void audit(String name) {
            Effects.add(name);
        }
    }

    @ApplicationScoped
    public static class Plain {
        @Inject
        Till till;

        @Incoming("orders")
        @Idempotent("till")
        public void local(Paid event) throws Exception {
            till.count(event);
        }

        @Incoming("notes")
        @Idempotent("notes")
        public void unordered(Paid event) throws Exception {
            till.count(event);
        }

        @Incoming("payments")
        @Idempotent("till")
        public void fromBroker(Paid event) throws Exception {
            till.count(event);
        }

        @Incoming("shared")
        @Idempotent("first")
        public void first(Paid event) throws Exception {
            till.count(event);
        }

        @Incoming("shared")
        @Idempotent("second")
        public void second(Paid event) throws Exception {
            till.count(event);
        }

        @Incoming("retrying")
        @Idempotent("retrying")
        public void retrying(Paid event) throws Exception {
            till.count(event);
        }

        @Incoming("spareless")
        @Idempotent("spareless")
        public void spareless(Paid event) throws Exception {
            till.count(event);
        }

        @Incoming("transactional")
        @Idempotent("transactional")
        @Transactional
        public void transactional(Paid event) throws Exception {
            till.count(event);
        }

        @Incoming("intercepted")
        @Idempotent("intercepted")
        @Logged
        public void intercepted(Paid event) throws Exception {
            till.count(event);
        }
    }

    /** A new instance could read what the previous call has yet to commit. */
    @RequestScoped
    public static class PerRequest {
        @Inject
        Till till;

        @Incoming("requests")
        @Idempotent("requests")
        public void on(Paid event) throws Exception {
            till.count(event);
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Logged {}

    @Logged
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    public static class Logging {
        @AroundInvoke
        Object log(InvocationContext call) throws Exception {
            return call.proceed();
        }
    }
}
