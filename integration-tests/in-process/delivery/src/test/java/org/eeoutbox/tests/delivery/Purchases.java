package org.eeoutbox.tests.delivery;

import jakarta.ejb.Lock;
import jakarta.ejb.LockType;
import jakarta.ejb.Singleton;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Version;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.tests.delivery.Ledger.Books;
import org.eeoutbox.tests.delivery.Ledger.Paid;

/** Entities, observers and consumers beside the {@link Ledger}'s, for {@link BatchEqualityTest}. */
public final class Purchases {

    static final List<String> FAILURES = new CopyOnWriteArrayList<>();

    private Purchases() {}

    @Entity(name = "Wallet")
    public static class Wallet {
        @Id
        String id;

        int total;

        @Version
        int version;

        int updates;

        @PreUpdate
        void count() {
            updates++;
        }
    }

    @Entity(name = "GiftWallet")
    public static class GiftWallet extends Wallet {}

    @Entity(name = "Purchase")
    public static class Purchase {
        @Id
        String id;

        @ManyToOne
        Wallet wallet;
    }

    @Entity(name = "Lamp")
    public static class Lamp {
        @Id
        String id;

        boolean lit;
    }

    public record Rounded(Wallet wallet) {}

    public record Noted(String name) {}

    @ApplicationScoped
    public static class Observers {
        @Inject
        Event<Object> events;

        void fire(Object event) {
            events.fire(event);
        }

        void round(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Rounded event) {
            event.wallet().total++;
        }

        void failed(@Observes(during = TransactionPhase.AFTER_FAILURE) Noted event) {
            FAILURES.add(event.name());
        }
    }

    @ApplicationScoped
    public static class Consumers {
        @Inject
        Books books;

        @Incoming("single")
        @Idempotent("single")
        public void single(Paid event) throws Exception {
            books.book(event.name());
        }

        @Incoming("batched")
        @Idempotent("batched")
        public void batched(Paid event) throws Exception {
            books.book(event.name());
        }

        @Incoming("crowded")
        @Idempotent("crowded")
        public void crowded(Paid event) throws Exception {
            books.book(event.name());
        }

        @Incoming("plain")
        public void withoutInbox(Paid event) throws Exception {
            Ledger.CALLS.add(event.name());
            Ledger.SCRIPTS.get(event.name()).run(books);
        }
    }

    @Singleton
    public static class Counter {
        @Inject
        Books books;

        @Incoming("singleton")
        @Idempotent("write-locked")
        public void write(Paid event) throws Exception {
            books.book("write-" + event.name());
        }

        @Incoming("singleton")
        @Idempotent("read-locked")
        @Lock(LockType.READ)
        public void read(Paid event) throws Exception {
            books.book("read-" + event.name());
        }
    }
}
