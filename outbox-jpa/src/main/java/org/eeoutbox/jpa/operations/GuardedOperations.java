package org.eeoutbox.jpa.operations;

import static org.eeoutbox.jpa.operations.Access.Role.OPERATOR;
import static org.eeoutbox.jpa.operations.Access.Role.VIEWER;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.eeoutbox.jpa.operations.Access.Subject;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.change.AggregateActions;
import org.eeoutbox.jpa.operations.change.Bulk;
import org.eeoutbox.jpa.operations.change.BulkRetry;
import org.eeoutbox.jpa.operations.change.CatchUp;
import org.eeoutbox.jpa.operations.change.ChannelConsumers;
import org.eeoutbox.jpa.operations.change.ConsumerActions;
import org.eeoutbox.jpa.operations.change.EventActions;
import org.eeoutbox.jpa.operations.change.FailedEventsRetry;
import org.eeoutbox.jpa.operations.change.Replay;
import org.eeoutbox.jpa.operations.change.Reprocess;
import org.eeoutbox.jpa.operations.change.StoreActions;
import org.eeoutbox.jpa.operations.change.UnpublishedDiscard;
import org.eeoutbox.jpa.operations.erase.Eraser;
import org.eeoutbox.jpa.operations.erase.EventEraser;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.view.EventSearch;
import org.eeoutbox.jpa.store.state.DiagnosisColumns;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.CatchUpReport;
import org.eeoutbox.operations.DiscardReport;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventPage;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.ParkedEvent;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.operations.RetryReport;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.NullMarked;

/**
 * The operations. Each method states the role that it needs, the subject that decides its store, and its work. A
 * {@linkplain Access#change change} needs the operator's role.
 */
@NullMarked
@ApplicationScoped
public class GuardedOperations extends Guarded implements OutboxOperations {

    /** For CDI. */
    protected GuardedOperations() {
        super(Optional.empty());
    }

    GuardedOperations(Access access) {
        super(Optional.of(access));
    }

    @Override
    public List<String> stores() {
        return storeNames();
    }

    @Override
    public OutboxOperations store(String name) {
        return new GuardedOperations(accessTo(name));
    }

    @Override
    public String storeOf(String tenant) {
        return access() instanceof StoreAccess all ? all.storeOf(tenant) : Tenants.DEFAULT_STORE;
    }

    @Override
    public EventPage find(EventCriteria criteria, int limit, Optional<String> from) {
        Page<ListedEvent> page = new GuardedInspection(access()).events(criteria, limit, from);
        return new EventPage(page.items().stream().map(ListedEvent::stored).toList(), page.next());
    }

    @Override
    public Optional<EventDetails> show(UUID id) {
        return read(VIEWER, "show event " + id, session -> session.events().details(id));
    }

    @Override
    public Optional<String> stackTrace(UUID id) {
        return read(
                VIEWER,
                "read the stack trace of event " + id,
                session -> new DiagnosisColumns(session.sql()).stackTrace(id));
    }

    @Override
    public List<ParkedEvent> parked(String id) {
        return read(VIEWER, "find parked events", session -> session.copies().find(id));
    }

    @Override
    public Optional<EventContent> content(UUID id) {
        return read(OPERATOR, "read event " + id, session -> session.events().content(id));
    }

    @Override
    public Outcome repair(UUID id, Repair repair, Intent intent) {
        return changeEvent("repair", id, intent, session -> EventActions.repair(session, id, repair));
    }

    @Override
    public Outcome republish(UUID id, Intent intent) {
        return changeEvent("republish", id, intent, session -> EventActions.republish(session, id));
    }

    @Override
    public BulkOutcome republish(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return change(Subject.of(criteria), operator -> new Bulk(operator, intent).republish(criteria, progress));
    }

    @Override
    public Outcome discard(UUID id, Intent intent) {
        return change(Subject.NONE, operator -> {
            Session.Work<Decision> work =
                    namingLoss(operator, id, "deleted", session -> EventActions.discard(session, id));
            return Audit.decide(operator, "discard", "event " + id, intent, work);
        });
    }

    @Override
    public BulkOutcome discard(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return change(Subject.of(criteria), operator -> new Bulk(operator, intent).discard(criteria, progress));
    }

    @Override
    public DiscardReport discardUnpublished(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return change(
                Subject.of(criteria), operator -> new UnpublishedDiscard(operator, intent, progress).run(criteria));
    }

    @Override
    public Outcome retry(EventCriteria criteria, Intent intent) {
        return change(Subject.of(criteria), operator -> new BulkRetry(operator, intent).run(criteria));
    }

    @Override
    public RetryReport retryFailed(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return change(
                Subject.of(criteria), operator -> new FailedEventsRetry(operator, intent, progress).run(criteria));
    }

    @Override
    public Outcome release(AggregateKey aggregate, Intent intent) {
        return change(Subject.of(aggregate), operator -> {
            AggregateKey key = operator.stored(aggregate);
            Session.Work<Decision> work = namingConsumers(session -> AggregateActions.release(session, key));
            return Audit.decide(operator, "release", key.toString(), intent, work);
        });
    }

    @Override
    public Outcome skip(AggregateKey aggregate, UUID event, Intent intent) {
        return change(Subject.of(aggregate), operator -> {
            AggregateKey key = operator.stored(aggregate);
            Session.Work<Decision> work =
                    namingLoss(operator, event, "skipped", session -> AggregateActions.skip(session, key, event));
            return Audit.decide(operator, "skip", key.toString(), intent, work);
        });
    }

    @Override
    public Erasure erase(AggregateKey aggregate, boolean includeUnpublished, Intent intent) {
        return change(
                Subject.of(aggregate),
                operator -> new Eraser(operator, intent).aggregate(operator.stored(aggregate), includeUnpublished));
    }

    @Override
    public Erasure erase(UUID id, Intent intent) {
        return change(Subject.NONE, operator -> new EventEraser(operator, intent).run(id));
    }

    @Override
    public Erasure eraseTenant(String tenant, Intent intent) {
        if (access() instanceof StoreAccess all) {
            return all.inStoresOf(tenant, operators -> Eraser.tenant(tenant, operators, intent));
        }
        return access().run(OPERATOR, Subject.NONE, operator -> new Eraser(operator, intent).tenant(tenant));
    }

    @Override
    public BulkOutcome replay(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return change(Subject.of(criteria), operator -> new Replay(operator, intent).run(criteria, progress));
    }

    @Override
    public BulkOutcome catchUp(EventCriteria criteria, String consumer, Intent intent, Consumer<BulkOutcome> progress) {
        return catchUp(criteria, Set.of(), consumer, intent, progress).outcome();
    }

    @Override
    public CatchUpReport catchUp(
            EventCriteria criteria, Set<String> types, String consumer, Intent intent, Consumer<BulkOutcome> progress) {
        return change(
                Subject.of(criteria),
                operator -> new CatchUp(operator, intent, criteria, consumer).run(types, progress));
    }

    @Override
    public Outcome reprocess(UUID id, String consumer, Intent intent) {
        return change(Subject.NONE, operator -> Reprocess.run(operator, id, consumer, intent));
    }

    @Override
    public Outcome pause(String channel, Intent intent) {
        return change(Subject.NONE, operator -> StoreActions.setPaused(operator, channel, true, intent));
    }

    @Override
    public Outcome resume(String channel, Intent intent) {
        return change(Subject.NONE, operator -> StoreActions.setPaused(operator, channel, false, intent));
    }

    @Override
    public Outcome pauseConsumer(String channel, String consumer, Intent intent) {
        return change(
                Subject.NONE, operator -> new ConsumerActions(channel, consumer, intent).setPaused(operator, true));
    }

    @Override
    public Outcome resumeConsumer(String channel, String consumer, Intent intent) {
        return change(
                Subject.NONE, operator -> new ConsumerActions(channel, consumer, intent).setPaused(operator, false));
    }

    @Override
    public Outcome forgetConsumer(String channel, String consumer, Intent intent) {
        return change(Subject.NONE, operator -> new ConsumerActions(channel, consumer, intent).forget(operator));
    }

    @Override
    public Outcome restartSequences(Intent intent) {
        return access().run(OPERATOR, Subject.NONE, operator -> StoreActions.restartSequences(operator, intent));
    }

    private Outcome changeEvent(String action, UUID id, Intent intent, Session.Work<Decision> work) {
        return change(
                Subject.NONE, operator -> Audit.decide(operator, action, "event " + id, intent, namingConsumers(work)));
    }

    private static Session.Work<Decision> namingConsumers(Session.Work<Decision> work) {
        return session -> {
            Decision decision = work.in(session);
            return ChannelConsumers.read(session).explainChange(decision);
        };
    }

    private static Session.Work<Decision> namingLoss(
            Operator operator, UUID event, String participle, Session.Work<Decision> work) {
        // In a transaction of its own, so that a user who may not read the inbox can still discard or skip.
        List<String> processedBy = EventSearch.processedBy(operator, event);
        return session -> {
            Decision decision = work.in(session);
            return ChannelConsumers.read(session).explainLoss(decision, participle, processedBy);
        };
    }
}
