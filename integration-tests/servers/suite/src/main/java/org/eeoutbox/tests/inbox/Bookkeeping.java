package org.eeoutbox.tests.inbox;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Consumers of a local channel with batches. Each takes the event type that has its name, and does the same work. */
@NullMarked
public final class Bookkeeping {

    static final String CHANNEL = "deposits";

    /** Has a short {@code slow-after}. */
    static final String SLOW_CHANNEL = "slow-deposits";

    static final String TAKEN_RECEIPT = "taken";

    /** The prefix of the account to which the follow-up events of another are posted. */
    static final String AUDIT = "audit-";

    private Bookkeeping() {}

    /** How every call for an event ends. */
    public enum Ending {
        SUCCESS,
        /** Succeeds after {@link Books#endHang}, and ignores interrupts until then. */
        HANG,
        EXCEPTION,
        CONSTRAINT_AT_FLUSH,
        CONSTRAINT_AT_COMMIT
    }

    /** What the consumers receive. */
    public record Deposit(String account, int amount, Ending ending) {}

    /** What they fire. */
    @Outboxed(aggregate = "account", type = "deposit.booked", channel = CHANNEL)
    public record Booked(@AggregateId String account, int amount) {}

    /** Leaves the flush to the provider. */
    @ApplicationScoped
    public static class Books {

        private final CompletableFuture<Void> hangBegun = new CompletableFuture<>();
        private final CompletableFuture<Void> hangEnded = new CompletableFuture<>();

        @PersistenceContext
        EntityManager em;

        @Inject
        Event<Booked> booked;

        @Resource
        TransactionSynchronizationRegistry registry;

        public void awaitHang() throws Exception {
            hangBegun.get(90, TimeUnit.SECONDS);
        }

        public void endHang() {
            hangEnded.complete(null);
        }

        public void book(Deposit deposit) {
            if (deposit.ending() == Ending.HANG) {
                hangBegun.complete(null);
                hangEnded.join();
                Thread.interrupted();
            }
            Posting posting = next(deposit.account(), deposit.amount());
            if (deposit.ending() == Ending.CONSTRAINT_AT_FLUSH) {
                posting.breakCheckConstraint();
            } else if (deposit.ending() == Ending.CONSTRAINT_AT_COMMIT) {
                posting.reuseReceipt(TAKEN_RECEIPT);
            }
            em.persist(posting);
            booked.fire(new Booked(AUDIT + deposit.account(), deposit.amount()));
            if (deposit.ending() == Ending.EXCEPTION) {
                throw new IllegalArgumentException("The deposit is invalid");
            }
        }

        @Incoming(CHANNEL)
        @Idempotent("audit")
        public void audit(Booked event) {
            em.persist(next(event.account(), event.amount()));
        }

        private Posting next(String account, int amount) {
            Balance balance = em.find(Balance.class, account);
            if (balance == null) {
                balance = new Balance(account);
                em.persist(balance);
            }
            if (registry.getResource(Books.class) == null) {
                registry.putResource(Books.class, UUID.randomUUID());
            }
            return balance.post(amount, registry.getResource(Books.class).toString());
        }
    }

    @ApplicationScoped
    public static class Bean {

        @Inject
        Books books;

        @Incoming(CHANNEL)
        @Idempotent("bean")
        public void plain(@ConsumedEvent(type = "bean") Deposit deposit) {
            books.book(deposit);
        }

        @Incoming(SLOW_CHANNEL)
        @Idempotent("slow")
        public void slow(@ConsumedEvent(type = "slow") Deposit deposit) {
            books.book(deposit);
        }

        @Incoming(CHANNEL)
        @Idempotent("transactional-bean")
        @Transactional
        public void transactional(@ConsumedEvent(type = "transactional-bean") Deposit deposit) {
            books.book(deposit);
        }
    }
}
