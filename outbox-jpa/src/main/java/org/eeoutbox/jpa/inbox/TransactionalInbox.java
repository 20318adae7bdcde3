package org.eeoutbox.jpa.inbox;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Inbox;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxOrderException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.CallerStatementException;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.consumer.InboxCounts.Kind;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.jpa.dialect.DatabaseErrors;
import org.eeoutbox.jpa.inbox.batch.InboxBatch;
import org.eeoutbox.jpa.inbox.tenant.TenantHook;
import org.eeoutbox.jpa.inbox.tenant.TenantRecipient;
import org.eeoutbox.jpa.inbox.transaction.AbortedTransactionException;
import org.eeoutbox.jpa.inbox.transaction.AfterCommit;
import org.eeoutbox.jpa.inbox.transaction.CallsWithoutInbox;
import org.eeoutbox.jpa.inbox.transaction.CommitProof;
import org.eeoutbox.jpa.inbox.transaction.OwnTransaction;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.server.payara.PayaraEnlistment;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.stores.CurrentStore;
import org.eeoutbox.spi.OutboxStore.Outcome;

/** The inbox of an application that has a persistence unit with the outbox. */
@ApplicationScoped
public class TransactionalInbox implements Inbox {

    private static final int VALIDATION_SECONDS = 5;

    @Inject
    private HostModule host;

    @Inject
    private OwnTransaction ownTransaction;

    @Inject
    private CurrentStore stores;

    @Inject
    private InboxSettings settings;

    @Inject
    private KeyScopes scopes;

    @Inject
    private Deliveries deliveries;

    @Inject
    private TenantHook hook;

    private TransactionSynchronizationRegistry registry;
    private EntityManager em;

    /** For CDI. */
    protected TransactionalInbox() {}

    @PostConstruct
    void findResources() {
        registry = host.registry();
        em = host.entityManager();
    }

    /** Does nothing; the container makes the bean for the call. */
    void prepare() {}

    @Override
    public <E extends Exception> Outcome process(ReceivedEvent event, String consumer, Work<E> work) throws E {
        return process(event, Optional.empty(), consumer, KeyScope.SHARED, work);
    }

    /** The same for an event whose attributes may be known. */
    <E extends Exception> Outcome process(
            ReceivedEvent event, Optional<EventMetadata> metadata, String consumer, KeyScope scope, Work<E> work)
            throws E {
        return process(event, metadata, consumer, scope, Optional.empty(), work);
    }

    /** The same at an operator's request, whose own key decides instead of the event's key and order. */
    <E extends Exception> void reprocess(
            ReceivedEvent event, CurrentDelivery call, String consumer, KeyScope scope, Work<E> work) throws E {
        process(event, Optional.of(call.metadata()), consumer, scope, call.request(), work);
    }

    private <E extends Exception> Outcome process(
            ReceivedEvent event,
            Optional<EventMetadata> metadata,
            String consumer,
            KeyScope scope,
            Optional<UUID> request,
            Work<E> work)
            throws E {
        if (consumer.isBlank() || consumer.length() > MAX_CONSUMER) {
            throw new OutboxMessageException("'" + consumer + "' is not a valid consumer name: it must have 1 to "
                    + MAX_CONSUMER + " characters that are not all blank.");
        }
        try {
            int status = registry.getTransactionStatus();
            if (status == Status.STATUS_NO_TRANSACTION || status == Status.STATUS_ACTIVE) {
                TenantRecipient current = TenantRecipient.current(stores, consumer);
                Delivery<E> delivery = new Delivery<>(
                        event,
                        metadata.map(current::of).orElse(current),
                        consumer,
                        scope,
                        request,
                        InboxBatch.current(),
                        status == Status.STATUS_ACTIVE,
                        work);
                return delivery.inCallersTransaction() ? inTransaction(delivery) : inOwnTransaction(delivery);
            }
            throw new OutboxTransactionRequiredException("The event " + event.id() + " was delivered to the consumer '"
                    + consumer + "' in a transaction that cannot commit (status " + status
                    + "). Process it in another one.");
        } catch (OutboxOrderException e) {
            throw e;
        } catch (Throwable e) {
            countFailure(consumer);
            throw e;
        }
    }

    /** Advances the order check past an event that the consumer does not take. Its id is not stored, so it can be replayed. */
    void skip(ReceivedEvent event, EventMetadata metadata, String consumer, KeyScope scope) {
        if (event.position().isEmpty() || settings.order(consumer) == OrderPolicy.IGNORE) {
            return;
        }
        TenantRecipient recipient = TenantRecipient.current(stores, consumer).of(metadata);
        Position position = recipient.position(event).orElseThrow();
        ownTransaction.call(() -> {
            Optional<InboxBatch> batch = InboxBatch.current();
            ScopedInbox table = table(recipient, consumer, scope, batch);
            if (Arrival.ofNew(position, table.advance(position, position.sequence())) == Arrival.GAP) {
                report(event, consumer, Arrival.GAP, batch);
                enforceOrder(event, consumer, Arrival.GAP, batch);
            }
            return null;
        });
    }

    /** Stores the key and rolls back, since the application's role may not read the inbox. */
    boolean hasProcessed(ReceivedEvent event, EventMetadata metadata, String consumer, KeyScope scope) {
        TenantRecipient recipient = TenantRecipient.current(stores, consumer).of(metadata);
        return ownTransaction.call(() -> {
            Arrival arrival = table(recipient, consumer, scope, InboxBatch.current())
                    .receive(event, Optional.empty(), recipient.tenant());
            registry.setRollbackOnly();
            return arrival.isDuplicate();
        });
    }

    /** Whether the persistence unit gives the current tenant a working connection. */
    boolean canConnect() {
        try {
            return ownTransaction.call(() -> TransactionSql.early(em)
                    .withConnection(connection -> connection.isValid(VALIDATION_SECONDS))
                    .orElse(true));
        } catch (Exception e) { // Narayana throws a failed commit's RollbackException undeclared.
            return false;
        }
    }

    /** The JDBC isolation level of its own transactions; empty if the database is unavailable. */
    Optional<Integer> isolationLevel() {
        try {
            return ownTransaction.call(
                    () -> TransactionSql.early(em).withConnection(Connection::getTransactionIsolation));
        } catch (Exception e) { // Narayana throws a failed commit's RollbackException undeclared.
            return Optional.empty();
        }
    }

    KeyScope scope(String consumer, String channel) {
        return scopes.of(consumer, channel);
    }

    boolean ignoresOrder(String consumer) {
        return settings.order(consumer) == OrderPolicy.IGNORE;
    }

    boolean rejectsGaps(String consumer) {
        return settings.order(consumer).rejects(Arrival.GAP);
    }

    /** Changes the order check of an event's aggregate in a transaction of its own, unless the order is ignored. */
    void note(
            ReceivedEvent event,
            EventMetadata metadata,
            String consumer,
            KeyScope scope,
            BiConsumer<ScopedInbox, Position> what) {
        if (event.position().isPresent() && settings.order(consumer) != OrderPolicy.IGNORE) {
            note(event, TenantRecipient.current(stores, consumer).of(metadata), consumer, scope, what);
        }
    }

    private void note(
            ReceivedEvent event,
            TenantRecipient recipient,
            String consumer,
            KeyScope scope,
            BiConsumer<ScopedInbox, Position> what) {
        recipient
                .position(event)
                .filter(position -> settings.order(consumer) != OrderPolicy.IGNORE)
                .ifPresent(position -> ownTransaction.call(() -> {
                    what.accept(table(recipient, consumer, scope, InboxBatch.current()), position);
                    return null;
                }));
    }

    private void report(ReceivedEvent event, String consumer, Arrival arrival, Optional<InboxBatch> batch) {
        if (settings.order(consumer).expects(arrival)) {
            count(batch, () -> deliveries.add(consumer, Kind.GAP));
        } else {
            count(batch, () -> deliveries.arrived(event, consumer, arrival));
        }
    }

    /** The events of a batch that rolls back are counted when they are delivered singly. */
    private static void count(Optional<InboxBatch> batch, Runnable counting) {
        batch.ifPresentOrElse(current -> current.afterCommit(counting), counting);
    }

    void countFailure(String consumer) {
        count(InboxBatch.current(), () -> deliveries.add(consumer, Kind.FAILED));
    }

    private void enforceOrder(ReceivedEvent event, String consumer, Arrival arrival, Optional<InboxBatch> batch) {
        if (settings.order(consumer).rejects(arrival)) {
            count(batch, () -> deliveries.add(consumer, Kind.REJECTED));
            throw new OutboxOrderException(deliveries.rejection(event, consumer, arrival));
        }
    }

    private record Delivery<E extends Exception>(
            ReceivedEvent event,
            TenantRecipient recipient,
            String consumer,
            KeyScope scope,
            Optional<UUID> request,
            Optional<InboxBatch> batch,
            boolean inCallersTransaction,
            Work<E> work) {}

    /** The caller's transaction would still hold the rows that say what comes next. */
    private <E extends Exception> Outcome inOwnTransaction(Delivery<E> delivery) throws E {
        try {
            return ownTransaction.call(() -> inTransaction(delivery));
        } catch (OutboxOrderException e) {
            note(delivery, e, ScopedInbox::keep);
            throw e;
        } catch (Throwable e) {
            // The first event of an aggregate that came here left no trace when it failed; the next would seem to be
            // the first.
            note(delivery, e, ScopedInbox::miss);
            // Each container wraps a failure of the commit differently.
            if (Causes.of(e)
                            .filter(AbortedTransactionException.class::isInstance)
                            .findFirst()
                            .orElse(null)
                    instanceof AbortedTransactionException aborted) {
                throw aborted;
            }
            throw e;
        }
    }

    /** In a transaction of its own, since that of the delivery was rolled back. */
    private void note(Delivery<?> delivery, Throwable reason, BiConsumer<ScopedInbox, Position> what) {
        try {
            if (delivery.request().isEmpty()) {
                note(delivery.event(), delivery.recipient(), delivery.consumer(), delivery.scope(), what);
            }
        } catch (RuntimeException e) {
            reason.addSuppressed(e);
        }
    }

    private ScopedInbox table(TenantRecipient recipient, String consumer, KeyScope scope, Optional<InboxBatch> batch) {
        int timeout = batch.map(InboxBatch::lockTimeoutSeconds).orElse(0);
        return new ScopedInbox(
                new InboxTable(TransactionSql.cancelledInTime(em, timeout), recipient.schema(), consumer), scope);
    }

    /** A key must not stay without its effect, also if the caller of a failed call commits. */
    private <E extends Exception> Outcome inTransaction(Delivery<E> delivery) throws E {
        Runnable leave = PayaraEnlistment.enter();
        try {
            CallsWithoutInbox.leaveToInbox(registry);
            return hook.inInbox(() -> receiveAndCall(delivery));
        } catch (Throwable e) {
            rollBack(e);
            throw e;
        } finally {
            leave.run();
        }
    }

    private <E extends Exception> Outcome receiveAndCall(Delivery<E> delivery) throws E {
        Receipt receipt = receive(delivery);
        if (!CurrentDelivery.awaitTurn()) {
            registry.setRollbackOnly();
            return Outcome.DUPLICATE; // As for one, the method is not called. The delivery engine knows the reason.
        }
        hook.checkSession(delivery.consumer());
        Arrival arrival = receipt.arrival();
        report(delivery.event(), delivery.consumer(), arrival, delivery.batch());
        if (arrival.isDuplicate()) {
            return Outcome.DUPLICATE;
        }
        enforceOrder(delivery.event(), delivery.consumer(), arrival, delivery.batch());
        InboxBatch batch = delivery.batch().orElse(null);
        if (batch != null) {
            batch.received(delivery.recipient().schema(), delivery.consumer(), receipt.key());
        }
        delivery.work().run();
        if (registry.getRollbackOnly()) {
            throw new OutboxTransactionRequiredException("The work of the consumer '" + delivery.consumer()
                    + "' has marked its transaction for rollback without throwing, or the transaction has timed out, so event "
                    + delivery.event().id()
                    + " has had no effect and must be redelivered. Let exceptions propagate, or"
                    + " do what may fail in a transaction of its own.");
        }
        if (batch == null) {
            proof(delivery.recipient(), delivery.consumer(), receipt.key()).require();
        }
        registry.registerInterposedSynchronization(
                new AfterCommit(() -> deliveries.add(delivery.consumer(), Kind.PROCESSED)));
        if (delivery.inCallersTransaction() && batch == null) {
            deliveries.watchCommit(delivery.consumer(), registry);
        }
        return Outcome.PROCESSED;
    }

    /** The key is a better trace than a savepoint: it costs no statement before the call, and outlives an implicit commit. */
    private CommitProof proof(TenantRecipient recipient, String consumer, String key) {
        Schema schema = recipient.schema();
        return new CommitProof(
                registry,
                consumer,
                settings.onAbort(consumer),
                new CommitProof.Trace(
                        schema.dialect(),
                        () -> new InboxTable(TransactionSql.late(em), schema, consumer).stillHas(key)));
    }

    private record Receipt(Arrival arrival, String key) {}

    private Receipt receive(Delivery<?> delivery) {
        ReceivedEvent event = delivery.event();
        TenantRecipient recipient = delivery.recipient();
        try {
            ScopedInbox inbox = table(recipient, delivery.consumer(), delivery.scope(), delivery.batch());
            Optional<Position> position =
                    recipient.position(event).filter(any -> settings.order(delivery.consumer()) != OrderPolicy.IGNORE);
            Arrival arrival = delivery.request()
                    .map(request -> inbox.receiveAgain(event, position, recipient.tenant(), request))
                    .orElseGet(() -> inbox.receive(event, position, recipient.tenant()));
            return new Receipt(arrival, inbox.table().lastKey());
        } catch (PersistenceException e) {
            String message =
                    "The inbox could not record event " + event.id() + " for the consumer '" + delivery.consumer()
                            + "'; the transaction is rolled back and the event must be redelivered. See the cause.";
            throw mayBeCausedByCaller(delivery, e)
                    ? new CallerStatementException(message, e)
                    : new OutboxStoreException(message, e);
        }
    }

    /** A caller can only have spoiled its own transaction or passed a bad id, and a consumer that has yet to run has done neither. */
    private static boolean mayBeCausedByCaller(Delivery<?> delivery, PersistenceException failure) {
        if (CurrentDelivery.isCheckingInbox()) {
            return false;
        }
        return delivery.inCallersTransaction()
                ? DatabaseErrors.mayBeCausedByCaller(failure)
                : SqlErrors.cause(failure).filter(SqlErrors::isInvalidValue).isPresent();
    }

    private void rollBack(Throwable reason) {
        try {
            registry.setRollbackOnly();
        } catch (IllegalStateException e) {
            // it has ended already, by a time-out for one
            reason.addSuppressed(e);
        }
    }
}
