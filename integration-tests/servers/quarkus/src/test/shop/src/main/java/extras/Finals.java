package extras;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.tests.serverdefaults.shop.Mailbox;

/** Consumers that a server could not intercept. */
public final class Finals {
    private Finals() {}

    @Outboxed(aggregate = "job", type = "closed", channel = "finals")
    public record Closed(@AggregateId String id) {}

    @Stereotype
    @Transactional
    @ApplicationScoped
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Service {}

    public abstract static class RollsBackOnce extends Parcels.Recorder {
        private final AtomicInteger calls = new AtomicInteger();

        @Inject
        TransactionSynchronizationRegistry registry;

        void work(String name, Closed event) {
            int call = calls.incrementAndGet();
            record(name, event.id(), call);
            if (call == 1) {
                registry.setRollbackOnly();
            }
        }
    }

    @ApplicationScoped
    public static final class FinalClass extends RollsBackOnce {
        @Incoming("finals")
        @Transactional
        public void on(Closed event) {
            work("class", event);
        }
    }

    @Service
    public static class FinalMethod extends RollsBackOnce {
        @Incoming("finals")
        public final void on(Closed event) {
            work("method", event);
        }
    }

    @Singleton
    @Transactional
    public static class PrivateConstructor extends RollsBackOnce {
        private PrivateConstructor() {}

        @Incoming("finals")
        public void on(Closed event) {
            work("constructor", event);
        }
    }

    /** Quarkus cannot intercept this one either. */
    @Singleton
    public record Notifier(Mailbox mailbox) {
        @Incoming("finals")
        public void on(Closed event) {
            mailbox.send("finals", event.id());
        }
    }
}
