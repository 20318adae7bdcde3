package org.eeoutbox.jpa.inbox;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.jpa.capture.OutboxExtension;
import org.eeoutbox.jpa.capture.TransactionSql;
import org.eeoutbox.jpa.inbox.InboxKeys.Member;
import org.eeoutbox.jpa.provider.BatchContext;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.wiring.CurrentStore;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.PayaraEnlistment;
import org.eeoutbox.spi.InboxCounts.Kind;
import org.jspecify.annotations.NullMarked;

/** Runs the transactions of batches. A batch is all or nothing: its ids are stored first, and the application cannot delete any. */
@NullMarked
@ApplicationScoped
@SuppressWarnings("NullAway.Init")
public class BatchTransactions {

    private static final ThreadLocal<SharedTransaction> CURRENT = new ThreadLocal<>();

    @Inject
    private HostModule host;

    @Inject
    private BeanManager beans;

    @Inject
    private BatchExtension extension;

    @Inject
    private OutboxExtension outbox;

    @Inject
    private OwnTransaction ownTransaction;

    @Inject
    private TransactionalInbox inbox;

    @Inject
    private CurrentStore stores;

    @Inject
    private InboxSettings settings;

    @Inject
    private Deliveries deliveries;

    @Inject
    private TenantHook hook;

    /** For CDI. */
    protected BatchTransactions() {}

    /** The batch in whose transaction this thread is calling a consumer. */
    static Optional<SharedTransaction> current() {
        return Optional.ofNullable(CURRENT.get()).filter(SharedTransaction::isCurrent);
    }

    /** See {@link org.eeoutbox.internal.consumer.ConsumerSupport#share}. */
    boolean run(Predicate<SharedTransaction> batch) {
        Shared shared = new Shared(host.registry(), host.entityManager());
        try {
            ownTransaction.call(() -> shared.run(batch));
        } catch (Exception e) {
            if (!shared.declined) {
                throw e;
            }
        } finally {
            PayaraEnlistment.reset();
        }
        if (!shared.committed && !shared.declined) {
            throw cannotCommit();
        }
        if (shared.committed) {
            shared.afterCommit.forEach(Runnable::run);
        }
        return shared.committed;
    }

    private static OutboxTransactionRequiredException cannotCommit() {
        return new OutboxTransactionRequiredException(
                "The transaction of a batch was marked for rollback, or has timed out.");
    }

    private final class Shared implements SharedTransaction, Synchronization {
        private final TransactionSynchronizationRegistry registry;
        private final EntityManager em;
        private final BatchConnection connection = new BatchConnection();
        private final List<Runnable> afterCommit = new ArrayList<>();
        private BatchContext context = Optional::empty;
        private Optional<String> difference = Optional.empty();
        private boolean declined;
        private volatile boolean committing;
        private volatile boolean committed;

        Shared(TransactionSynchronizationRegistry registry, EntityManager em) {
            this.registry = registry;
            this.em = em;
        }

        /** Marks the transaction itself, since Payara would commit after an {@code Error}. */
        boolean run(Predicate<SharedTransaction> batch) {
            try {
                registry.putResource(SharedTransaction.class, this);
                registry.registerInterposedSynchronization(this);
                CURRENT.set(this);
                declined = !batch.test(this);
                if (!declined) {
                    // Servers complete synchronizations in either order, and one of ours must precede the
                    // application's.
                    registry.registerInterposedSynchronization(new TransactionalInbox.Commit(() -> committed = true));
                    committing = true;
                }
            } finally {
                CURRENT.remove();
                if (!committing) {
                    connection.release();
                    if (registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
                        registry.setRollbackOnly();
                    }
                }
            }
            return committing;
        }

        @Override
        public boolean isCommitting() {
            return committing;
        }

        @Override
        public boolean isCommitted() {
            return committed;
        }

        @Override
        public void noteDifference(String reason) {
            difference = difference.or(() -> Optional.of(reason));
        }

        @Override
        public Optional<String> difference() {
            return difference;
        }

        @Override
        public boolean receive(String consumer, List<Entry> events, Duration patience) {
            outbox.otherUnit()
                    .ifPresent(unit ->
                            noteDifference("its calls would share the persistence context of the unit '" + unit + "'"));
            if (difference.isPresent()) {
                return false;
            }
            OrderPolicy policy = settings.order(consumer);
            Recipient current = Recipient.current(stores, consumer);
            hook.prepare();
            List<Member> members = new ArrayList<>();
            for (Entry entry : events) {
                ReceivedEvent event = Headers.read(entry.event()).orElse(null);
                if (event != null) {
                    Recipient recipient = current.of(entry.event());
                    members.add(new Member(
                            event,
                            recipient.position(event).filter(each -> policy != OrderPolicy.IGNORE),
                            entry.taken(),
                            recipient.tenant()));
                } else if (entry.taken()) {
                    return false;
                }
            }
            List<Arrival> arrivals = InboxKeys.receiveAll(table(current.schema(), consumer, patience), members)
                    .orElse(null);
            if (arrivals == null) {
                return false;
            }
            for (int i = 0; i < members.size(); i++) {
                Member member = members.get(i);
                Arrival arrival = arrivals.get(i);
                if (member.taken() || arrival == Arrival.GAP) {
                    if (policy.rejects(arrival)) {
                        return false;
                    }
                    afterCommit(() -> count(consumer, member, arrival));
                }
            }
            connection.find(em);
            hook.checkSession(consumer);
            context = BatchContext.begin(em);
            context.difference().ifPresent(this::noteDifference);
            return difference.isEmpty();
        }

        private InboxTable table(Schema schema, String consumer, Duration patience) {
            int seconds = schema.dialect().hasStatementTimeouts() ? (int) Math.max(1, patience.toSeconds()) : 0;
            return new InboxTable(TransactionSql.early(em, seconds), schema, consumer);
        }

        private void count(String consumer, Member member, Arrival arrival) {
            inbox.report(member.event(), consumer, arrival);
            if (member.taken()) {
                deliveries.add(consumer, Kind.PROCESSED);
            }
        }

        @Override
        public boolean isCurrent() {
            return registry.getTransactionStatus() != Status.STATUS_NO_TRANSACTION
                    && equals(registry.getResource(SharedTransaction.class));
        }

        @Override
        public void flush() {
            if (registry.getTransactionStatus() != Status.STATUS_ACTIVE) {
                throw cannotCommit();
            }
            em.flush();
            context.flushed();
        }

        @Override
        public void endCall() {
            flush();
            context.difference().or(() -> extension.usedBean(beans)).ifPresent(this::noteDifference);
            em.clear();
        }

        @Override
        public boolean outside(BooleanSupplier work) {
            return ownTransaction.apart(work::getAsBoolean);
        }

        @Override
        public void afterCommit(Runnable action) {
            afterCommit.add(action);
        }

        @Override
        public boolean abort() {
            return connection.rollBack();
        }

        /** Comes after the application's transactional observers, which may hang too. */
        @Override
        public void beforeCompletion() {
            if (!connection.release()) {
                registry.setRollbackOnly();
                throw cannotCommit();
            }
        }

        /** After a timeout, WildFly calls this on another thread, and then returns the connection to the pool. */
        @Override
        public void afterCompletion(int status) {
            connection.release();
            committed = status == Status.STATUS_COMMITTED;
        }
    }
}
