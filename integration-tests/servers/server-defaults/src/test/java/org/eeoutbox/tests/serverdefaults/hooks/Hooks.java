package org.eeoutbox.tests.serverdefaults.hooks;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** An application with a backlog, a slow consumer, and each kind of hook. A hook records whether a consumer was called while it ran. */
@NullMarked
public final class Hooks {
    private static final Semaphore CALLS = new Semaphore(0);

    private Hooks() {}

    static void watch(String hook) {
        watch(hook, 2);
    }

    private static void watch(String hook, int seconds) {
        CALLS.drainPermits();
        try {
            boolean called = CALLS.tryAcquire(seconds, TimeUnit.SECONDS);
            Files.writeString(
                    Path.of(System.getProperty("hooks.file")),
                    hook + (called ? " beside calls\n" : " alone\n"),
                    StandardOpenOption.APPEND);
        } catch (InterruptedException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
    public record Placed(@AggregateId String order, int round) {}

    @ApplicationScoped
    public static class Orders {
        @Inject
        Event<Placed> events;

        @Transactional
        public void place(String prefix, int count) {
            for (int i = 0; i < count; i++) {
                events.fire(new Placed(prefix + i, 0));
            }
        }
    }

    /** Each call fires the next event, so the load never ends. */
    @ApplicationScoped
    public static class Billing {
        @Inject
        Event<Placed> events;

        @Incoming("orders")
        @Idempotent("billing")
        public void bill(Placed event) throws InterruptedException {
            Thread.sleep(100);
            events.fire(new Placed(event.order(), event.round() + 1));
            CALLS.release();
        }
    }

    @ApplicationScoped
    public static class Observers {
        @Inject
        Orders orders;

        void initialized(@Observes @Initialized(ApplicationScoped.class) Object event) {
            orders.place("backlog-", 4);
            watch("Initialized");
        }

        void migrate(@Observes @Priority(-10) Startup event) {
            watch("Migration", 0);
        }

        void startup(@Observes Startup event) {
            // Longer than the outbox waits for a container that fires no such event.
            watch("Startup", 5);
        }

        void shutdown(@Observes @Priority(1) Shutdown event) {
            orders.place("farewell-", 1);
            watch("Shutdown");
        }

        void beforeDestroyed(@Observes @BeforeDestroyed(ApplicationScoped.class) Object event) {
            watch("BeforeDestroyed");
        }

        @PreDestroy
        void destroy() {
            watch("PreDestroy");
        }
    }

    @WebListener
    public static class Listener implements ServletContextListener {
        @Override
        public void contextInitialized(ServletContextEvent event) {
            watch("contextInitialized");
        }

        @Override
        public void contextDestroyed(ServletContextEvent event) {
            watch("contextDestroyed");
        }
    }
}
