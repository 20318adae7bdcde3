package org.eeoutbox.jpa.capture;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.List;
import java.util.function.Supplier;
import org.eeoutbox.Cancellation;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.internal.consumer.CallerStatementException;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.capture.tenant.RouteCheck;
import org.eeoutbox.jpa.capture.tenant.TransactionTenant;
import org.eeoutbox.jpa.dialect.DatabaseErrors;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.stores.CurrentStore;
import org.eeoutbox.jpa.wiring.stores.CurrentStore.Scope;
import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.NullMarked;

/** Cancels scheduled events in the caller's transaction: those that it has yet to write, and those in the table. */
@NullMarked
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // CDI sets the fields.
public class Cancellations implements OutboxSchedule {

    @Inject
    private HostModule host;

    @Inject
    private CaptureDeployment deployment;

    @Inject
    private CaptureConfig config;

    @Inject
    private CurrentStore stores;

    @Inject
    private RouteCheck routes;

    @Inject
    private Capture capture;

    private TransactionSynchronizationRegistry registry;
    private EntityManager em;

    /** For CDI. */
    protected Cancellations() {}

    @PostConstruct
    void connect() {
        registry = host.registry();
        em = host.entityManager();
    }

    @Override
    public Cancellation cancel(Class<?> eventClass, Object aggregateId) {
        return guarded(String.valueOf(eventClass), () -> cancelLike(messageOf(eventClass, aggregateId)));
    }

    @Override
    public Cancellation cancel(OutboxMessage like) {
        return guarded("type " + like.type(), () -> cancelLike(like));
    }

    /** Otherwise a caller that catches the exception would commit its data, and the event would still be published. */
    private Cancellation guarded(String kind, Supplier<Cancellation> cancellation) {
        try {
            return cancellation.get();
        } catch (Throwable e) {
            capture.guard().refused("an event of " + kind + " could not be cancelled", e);
            throw e;
        }
    }

    private OutboxMessage messageOf(Class<?> eventClass, Object aggregateId) {
        EventType type = deployment
                .typeOf(eventClass)
                .orElseThrow(() -> new OutboxMessageException("Cannot cancel events of " + eventClass.getName()
                        + ", which is not an event class. Name the class that is marked @Outboxed."));
        if (!type.eventClass().equals(eventClass)) {
            throw new OutboxMessageException("Cannot cancel only the events of " + eventClass.getName() + ": all"
                    + " subtypes of " + type.eventClass().getName() + " have the type " + type.type() + ". Name that"
                    + " class to cancel them all, or mark the subtype @Outboxed with a type of its own.");
        }
        return OutboxMessage.about(type.aggregate(), type.idAccessor().textOf(aggregateId, eventClass))
                .type(type.type())
                .channel(type.channel())
                .build();
    }

    private Cancellation cancelLike(OutboxMessage like) {
        String type = like.type();
        int status = registry.getTransactionStatus();
        if (status != Status.STATUS_ACTIVE && status != Status.STATUS_PREPARING) {
            throw new OutboxTransactionRequiredException("The event " + type + " was cancelled without a transaction"
                    + " that can commit (status " + status + "). " + MissingTransaction.advice());
        }
        String channel = like.channel().orElse(config.defaultChannel());
        if (!config.channels().contains(channel)) {
            throw new OutboxMessageException("Cannot cancel the event " + type + ": the outbox has no channel '"
                    + channel + "'. The channels are " + config.channels() + ".");
        }
        Scope scope = stores.get(() -> "The event " + type + " was cancelled");
        OutboxMessage qualified = QualifiedId.qualify(scope.tenant(), like);
        StorableKeys.check(qualified, scope, em, registry);
        String id = qualified.aggregateId();
        int stored = delete(scope, new AggregateKey(channel, like.aggregateType(), id), type);
        int unwritten = registry.getResource(TransactionCapture.class) instanceof TransactionCapture fired
                ? fired.cancel(new Aggregate(channel, like.aggregateType(), id), type)
                : 0;
        return new Cancellation(stored + unwritten);
    }

    private int delete(Scope scope, AggregateKey aggregate, String type) {
        try {
            TransactionSql sql = TransactionSql.early(em);
            ScheduledRows rows = new ScheduledRows(sql, scope.store().schema());
            if (scope.tenant().isEmpty()) {
                return rows.delete(aggregate, type);
            }
            TransactionTenant tenant = TransactionTenant.of(registry);
            tenant.check(em, scope.tenant().get(), () -> "The event " + type + " was cancelled");
            return tenant.ownStatements(() -> {
                // In another tenant's database there would be nothing to cancel, and the event would stay.
                routes.check(sql, scope, List.of(aggregate.channel()));
                return rows.delete(aggregate, type);
            });
        } catch (OutboxCaptureException e) {
            registry.setRollbackOnly();
            throw e;
        } catch (RuntimeException e) {
            // Some events may be deleted, and after a deadlock the database has undone the transaction's earlier work.
            String message = "The transaction is rolled back: the event " + type + " could not be cancelled"
                    + SqlErrors.cause(e).map(SqlErrors::describe).orElse(". See the cause.")
                    + (DatabaseErrors.advisesRetry(e) ? " Retry the whole transaction." : "");
            throw DatabaseErrors.mayBeCausedByCaller(e)
                    ? new CallerStatementException(message, e)
                    : new OutboxStoreException(message, e);
        }
    }
}
