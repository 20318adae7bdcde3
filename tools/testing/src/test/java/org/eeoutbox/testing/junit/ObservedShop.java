package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An application whose observers do what a test tells them. */
@NullMarked
@SuppressWarnings("NullAway.Init")
public final class ObservedShop {
    private ObservedShop() {}

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id, List<String> notes) {
        Placed(String id) {
            this(id, new ArrayList<>());
        }
    }

    /** Nothing observes it. */
    @Outboxed(aggregate = "order", type = "checked", channel = "orders")
    public record Checked(@AggregateId @Nullable String id, String note) {}

    @Outboxed(aggregate = "order", type = "paid", channel = "orders")
    public record Paid(@AggregateId String id, @Sensitive String card) {}

    @Outboxed(aggregate = "order", type = "broken", channel = "orders")
    public record Broken(String secret) {
        @AggregateId
        @SuppressWarnings("DoNotCallSuggester") // The serializer calls it.
        String key() {
            throw new IllegalStateException(secret);
        }
    }

    record Committing(Runnable work) {}

    @Entity(name = "Sale")
    public static class Sale {
        @Id
        String id = UUID.randomUUID().toString();
    }

    @ApplicationScoped
    public static class Observers {
        private final Map<String, Consumer<Placed>> actions = new ConcurrentHashMap<>();

        void on(String observer, Consumer<Placed> action) {
            actions.put(observer, action);
        }

        void run(String observer, Placed event) {
            actions.getOrDefault(observer, any -> {}).accept(event);
        }

        void early(@Observes @Priority(10) Placed event) {
            run("early", event);
        }

        void plain(@Observes Placed event, EventMetadata metadata) {
            assertThat(metadata.getType()).isEqualTo(Placed.class);
            run("plain", event);
        }

        void late(@Observes @Priority(5000) Placed event) {
            run("late", event);
        }

        void decline(@Observes Paid event) {
            throw new IllegalArgumentException(event.card());
        }

        void committing(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Committing event) {
            event.work().run();
        }

        @Incoming("orders")
        @Idempotent("billing")
        public void consume(Placed event) {
            run("consumer", event);
        }
    }

    @ApplicationScoped
    public static class Sales {
        @PersistenceContext
        EntityManager em;

        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void sell(Runnable work) {
            em.persist(new Sale());
            work.run();
        }

        @Transactional
        public long count() {
            return em.createQuery("SELECT COUNT(s) FROM Sale s", Long.class).getSingleResult();
        }
    }
}
