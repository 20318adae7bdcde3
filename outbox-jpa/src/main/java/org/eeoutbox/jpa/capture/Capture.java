package org.eeoutbox.jpa.capture;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.metamodel.Metamodel;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.capture.metadata.HeaderProviders;
import org.eeoutbox.jpa.capture.tenant.RouteCheck;
import org.eeoutbox.jpa.capture.tenant.TransactionTenant;
import org.eeoutbox.jpa.guard.Component;
import org.eeoutbox.jpa.payload.SizeLimit;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.stores.CurrentStore;
import org.eeoutbox.jpa.wiring.stores.CurrentStore.Scope;
import org.eeoutbox.jpa.wiring.stores.JdbcStore;
import org.eeoutbox.spi.HeaderProvider;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/**
 * Takes fired events and appended messages into the caller's transaction. Everything that can be wrong with one event
 * is found here, inside {@code fire}; the rows are written when the transaction commits.
 */
@ApplicationScoped
public class Capture implements Outbox {

    private static final Object KEY = TransactionCapture.class;

    /** Weld also notifies through this outside a synchronization, if the transaction is already ending. */
    private static final String DEFERRED = "org.jboss.weld.module.jta.DeferredEventNotification";

    @Inject
    private HostModule host;

    @Inject
    private Event<CapturedEvents> captured;

    @Inject
    private Event<CommittedEvents> committed;

    @Inject
    private CaptureConfig config;

    @Inject
    private CurrentStore stores;

    @Inject
    private RouteCheck routes;

    @Inject
    private EntityCapture entities;

    @Inject
    private RefusedEvents refusedEvents;

    @Inject
    private Payloads payloads;

    @Inject
    private ClassSettings classSettings;

    @Inject
    private FiredTypes fired;

    @Inject
    private CaptureDeployment deployment;

    private CommitGuard guard;

    private TransactionSynchronizationRegistry registry;
    private EntityManager em;
    private TraceContext trace;
    private HeaderProviders headerProviders;

    /** For CDI. */
    protected Capture() {}

    @PostConstruct
    void choose() {
        registry = host.registry();
        em = host.entityManager();
        guard = new CommitGuard(registry);
        Component.TRANSACTIONS.check(registry.getClass());
        // The application's view, since a tenant resolver may keep checkUnit from reaching the provider.
        Component.PROVIDER.check(Capture.class);
        Instance<Object> beans = host.beans();
        trace = TraceContext.find(beans);
        headerProviders =
                new HeaderProviders(beans.select(HeaderProvider.class).stream().toList());
    }

    /**
     * Checks that the EntityManager belongs to the outbox's unit. Payara also finds out here which unit that is: it looks
     * at the component that is being called, and when a transaction commits there may be none.
     *
     * @throws OutboxConfigurationException if it belongs to another one, or the provider is OpenJPA
     */
    void checkUnit(PersistenceUnit unit) {
        Metamodel metamodel;
        try {
            metamodel = em.getMetamodel();
        } catch (RuntimeException e) {
            // This may also have asked Hibernate's tenant resolver, which may throw anything without a tenant.
            Causes.of(e).forEach(cause -> unit.refuseOpenJpa(cause, e));
            throw e;
        }
        Component.PROVIDER.check(metamodel.getClass());
        if (!unit.mapsEntity()) {
            // The application has no other unit.
            unit.refuseOpenJpa(metamodel, null);
            return;
        }
        try {
            metamodel.entity(EventRow.class);
        } catch (IllegalArgumentException e) {
            unit.refuseOpenJpa(metamodel, e);
            throw new OutboxConfigurationException(
                    "The EntityManager of the outbox does not belong to the persistence unit '" + unit.name()
                            + "'. Map the persistence-context-ref 'outbox/em' to that unit in WEB-INF/web.xml.",
                    e);
        }
    }

    @Override
    public UUID append(OutboxMessage message) {
        try {
            requireTransaction(message.type());
            return add(message, null);
        } catch (Throwable e) {
            refused(message == null ? "null" : message.type(), e);
            throw e;
        }
    }

    /** Writes the events that the thread's transaction has fired so far, instead of at its commit. Flush the EntityManager first. */
    public static void flush(TransactionSynchronizationRegistry registry) {
        CommitGuard.check(registry);
        if (registry.getResource(KEY) instanceof TransactionCapture capture && capture.hasUnwritten()) {
            capture.writeUntilNothingNewIsFired();
        }
    }

    /** The messages that the thread's transaction has fired so far. */
    public static List<OutboxMessage> firedIn(TransactionSynchronizationRegistry registry) {
        return registry.getResource(KEY) instanceof TransactionCapture capture ? capture.messages() : List.of();
    }

    /** Reserves the place of an event before the application's observers run, which may fire further events or throw. */
    void open(Object event, EventType type) {
        if (guard.isActive()) {
            int place = registry.getResource(KEY) instanceof TransactionCapture capture ? capture.nextPlace() : 0;
            guard.open(new FireCall(event, type.type(), place, PendingEvent.newId(), Instant.now()));
        } else {
            try {
                requireTransaction(type.type());
            } catch (OutboxException e) {
                throw refusedEvents.add(e);
            }
        }
    }

    /** Servers log why a commit has failed, so the exception's text is withheld if it could quote a sensitive value. */
    void observerFailed(Object event, EventType type, Throwable thrown) {
        Throwable cause = thrown;
        if (payloads.mayBeSensitive(type, event)) {
            cause = new OutboxCaptureException(
                    thrown.getClass().getName() + ", whose text is withheld because the event may be sensitive.");
            cause.setStackTrace(thrown.getStackTrace());
        }
        guard.observerFailed(event, cause);
    }

    /** Captures a fired event. If the application observes it, its call has been {@linkplain #open opened}. */
    void fire(Object event, EventType type, boolean observed) {
        FireCall call = observed ? guard.close(event) : null;
        try {
            requireTransaction(type.type());
            classSettings.checkAtFire(type);
            OutboxMessage message = payloads.message(type, event, config.maxPayloadBytes());
            type.idAccessor().checkAssigned(message.aggregateId(), event.getClass());
            CurrentDelivery.handling(event).ifPresent(delivery -> refuseLoop(delivery, message, type.channel()));
            add(message, call);
        } catch (Throwable e) {
            refused(type.type(), e);
            throw e;
        }
    }

    /** A consumer may pass its event on to another channel, as another type, or for later. Otherwise it would loop forever. */
    private static void refuseLoop(CurrentDelivery delivery, OutboxMessage message, String channel) {
        ConsumerSignature consumer = delivery.signature();
        boolean delayed = message.availableAt().filter(Instant.now()::isBefore).isPresent();
        boolean retyped = delivery.metadata()
                .attribute("type")
                .filter(type -> !type.equals(message.type()))
                .isPresent();
        if (consumer.channels().contains(channel) && !delayed && !retyped) {
            throw new OutboxMessageException(
                    "The consumer "
                            + consumer.beanClass().getName() + "."
                            + consumer.method().getName()
                            + " has fired the event " + message.type() + " that it is handling. Its channel '" + channel
                            + "' would deliver that to it again, in an endless loop. To reach an observer, fire a class that"
                            + " is not @Outboxed. To work in pages, give the event a page number, and fire it with the next one.");
        }
    }

    /** One event that was fired with {@code fireAsync}. */
    void fireAsync(EventType type) {
        rollBackIfSwallowed();
        throw refusedEvents.add(
                new OutboxTransactionRequiredException("The event " + type.type() + " was fired with fireAsync,"
                        + " which runs outside the transaction. Use fire inside a transaction."));
    }

    CommitGuard guard() {
        return guard;
    }

    private void refused(String type, Throwable thrown) {
        if (thrown instanceof OutboxException refusal) {
            refusedEvents.add(refusal);
        }
        guard.refused("the event " + type + " was rejected", thrown);
    }

    private void rollBackIfSwallowed() {
        if (guard.isActive() && isSwallowed()) {
            registry.setRollbackOnly();
        }
    }

    /**
     * Whether an observer before the completion fires: what comes out of it is logged, and the transaction commits. A container
     * calls those from a synchronization of its own, whose package begins like that of its {@code Event}.
     */
    private boolean isSwallowed() {
        String container = captured.getClass().getName().replaceFirst("^((?:[^.]+[.]){3}).*", "$1");
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(DEFERRED)
                        || (frame.getMethodName().equals("beforeCompletion")
                                && frame.getClassName().startsWith(container))));
    }

    private void requireTransaction(String type) {
        int status = registry.getTransactionStatus();
        if (status == Status.STATUS_MARKED_ROLLBACK) {
            throw new OutboxTransactionRequiredException("The event " + type + " was fired in a transaction that is"
                    + " marked for rollback. Fire it in a transaction that can commit.");
        }
        if (status == Status.STATUS_NO_TRANSACTION || status == Status.STATUS_UNKNOWN) {
            throw new OutboxTransactionRequiredException(
                    "The event " + type + " was fired without a transaction. " + MissingTransaction.advice());
        }
        if (status != Status.STATUS_ACTIVE && status != Status.STATUS_PREPARING) {
            throw new OutboxTransactionRequiredException("The event " + type + " was fired in a transaction that is"
                    + " ending (status " + status + "). Fire it before the commit.");
        }
    }

    private UUID add(OutboxMessage given, @Nullable FireCall reserved) {
        Scope scope = stores.get(() -> "The event " + given.type() + " was fired");
        OutboxMessage message = QualifiedId.qualify(scope.tenant(), headerProviders.addTo(given));
        SizeLimit.check(message, config.maxPayloadBytes());
        String channel = message.channel().orElse(config.defaultChannel());
        if (!config.channels().contains(channel)) {
            throw new OutboxMessageException("The outbox has no channel '" + channel + "' for an event of type "
                    + message.type() + ". Add it to outbox.channels and configure "
                    + MessagingKeys.channel(channel) + "*; the channels are " + config.channels() + ".");
        }

        PendingEvent event = reserved == null
                ? PendingEvent.of(message, channel, config.shards(), trace)
                : PendingEvent.of(message, channel, config.shards(), trace, reserved.id(), reserved.time());
        TransactionCapture capture = current(scope);
        scope.tenant().ifPresent(tenant -> {
            TransactionTenant.of(registry).check(em, tenant, () -> "The event " + given.type() + " was fired");
            requireOneStore((Scope) registry.getResource(Scope.class), scope);
        });
        StorableKeys.check(message, scope, em, registry);
        capture.add(event, reserved == null ? capture.nextPlace() : reserved.place());
        fired.add(channel, message);
        return event.id();
    }

    private TransactionCapture current(Scope scope) {
        TransactionCapture current = (TransactionCapture) registry.getResource(KEY);
        if (current == null) {
            TransactionCapture begun =
                    new TransactionCapture(em, (sql, events) -> writer(sql, scope, events), registry);
            try {
                // Payara finds the persistence unit by who calls, which it no longer knows when a start-up singleton's
                // transaction completes.
                em.isJoinedToTransaction();
                registry.putResource(KEY, begun);
                registry.putResource(Scope.class, scope);
                begun.register(() -> captured.fire(begun), () -> announce(begun, scope.store()));
            } catch (IllegalStateException e) {
                throw new OutboxTransactionRequiredException(
                        "An event was fired in a transaction that is no longer active: " + e.getMessage()
                                + ". Fire it before the transaction ends or times out.",
                        e);
            }
            current = begun;
        }
        return current;
    }

    /** A transaction's EntityManager has one connection, so the second tenant's writes must not commit either. */
    private void requireOneStore(Scope first, Scope next) {
        if (!first.store().hasTablesOf(next.store())) {
            registry.setRollbackOnly();
            throw new OutboxCaptureException("The tenant '" + next.tenant().orElseThrow() + "' of the store '"
                    + next.store().name() + "' fired an event in a transaction that has events for the store '"
                    + first.store().name() + "'. Use a transaction for each store.");
        }
    }

    /** The transaction has committed whatever happens here, and the relay's next poll finds its events. */
    private void announce(CapturedEvents events, JdbcStore store) {
        try {
            committed.fire(new CommittedEvents(events, store.name()));
        } catch (RuntimeException e) {
            Log.named("org.eeoutbox.capture").log(System.Logger.Level.DEBUG, "Could not wake the relay.", e);
        }
    }

    /** The entity's mapping is adapted to the default store, whose schema name and availability a listed one need not share. */
    private EventWriter writer(TransactionSql sql, Scope scope, List<PendingEvent> events) {
        if (scope.tenant().isPresent()) {
            TransactionTenant.of(registry).checkAtCommit();
        }
        Set<String> channels = new HashSet<>();
        events.forEach(event -> channels.add(event.shard().channel()));
        routes.check(sql, scope, channels);
        JdbcStore store = scope.store();
        return store.name().equals(Tenants.DEFAULT_STORE) && mapsEntity()
                ? new EventWriter(sql, store.schema(), entities)
                : new EventWriter(sql, store.schema());
    }

    void prepareEntity() {
        if (mapsEntity()) {
            entities.prepare(em);
        }
    }

    private boolean mapsEntity() {
        return deployment.persistenceUnit().mapsEntity();
    }

    void early(@Observes(during = TransactionPhase.BEFORE_COMPLETION) CapturedEvents events) {
        // In an EAR those of another outbox come here too.
        if (events instanceof TransactionCapture ours) {
            ours.early();
        }
    }
}
