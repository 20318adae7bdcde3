package org.eeoutbox.jpa.operations;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.jpa.operations.StoreAccess.Subject;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventPage;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.ParkedEvent;
import org.eeoutbox.operations.Repair;

/**
 * The operations for callers that the container knows as operators. The caller's transaction is suspended: a connection
 * of the application's data source would else belong to it.
 */
@ApplicationScoped
public class GuardedOperations implements OutboxOperations {

    @Inject
    private Stores stores;

    @Inject
    private OperatorContext context;

    /** Present in the result of {@link #store}, which is no bean and gets no injection. */
    private final Optional<StoreAccess> chosen;

    /** For CDI. */
    protected GuardedOperations() {
        chosen = Optional.empty();
    }

    GuardedOperations(StoreAccess access) {
        chosen = Optional.of(access);
    }

    private StoreAccess access() {
        return chosen.orElseGet(() -> new StoreAccess(stores, context, Optional.empty()));
    }

    @Override
    public List<String> stores() {
        return access().names();
    }

    @Override
    public OutboxOperations store(String name) {
        return new GuardedOperations(access().choose(name));
    }

    @Override
    public String storeOf(String tenant) {
        return access().storeOf(tenant);
    }

    @Override
    public EventPage find(EventCriteria criteria, int limit, Optional<String> from) {
        return access().asViewer(Subject.of(criteria), in -> in.operations().find(criteria, limit, from));
    }

    @Override
    public Optional<EventDetails> show(UUID id) {
        return access().asViewer(Subject.NONE, in -> in.operations().show(id));
    }

    @Override
    public Optional<String> stackTrace(UUID id) {
        return access().asViewer(Subject.NONE, in -> in.operations().stackTrace(id));
    }

    @Override
    public List<ParkedEvent> parked(String id) {
        return access().asViewer(Subject.NONE, in -> in.operations().parked(id));
    }

    @Override
    public Optional<EventContent> content(UUID id) {
        return access().asOperator(Subject.NONE, in -> in.operations().content(id));
    }

    @Override
    public Outcome repair(UUID id, Repair repair, Intent intent) {
        return access().change(Subject.NONE, in -> in.operations().repair(id, repair, intent));
    }

    @Override
    public Outcome republish(UUID id, Intent intent) {
        return access().change(Subject.NONE, in -> in.operations().republish(id, intent));
    }

    @Override
    public Outcome discard(UUID id, Intent intent) {
        return access().change(Subject.NONE, in -> in.operations().discard(id, intent));
    }

    @Override
    public Outcome release(AggregateKey aggregate, Intent intent) {
        return access().change(aggregate, in -> in.operations().release(in.stored(aggregate), intent));
    }

    @Override
    public Outcome skip(AggregateKey aggregate, UUID event, Intent intent) {
        return access().change(aggregate, in -> in.operations().skip(in.stored(aggregate), event, intent));
    }

    @Override
    public BulkOutcome republish(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return access().change(Subject.of(criteria), in -> in.operations().republish(criteria, intent, progress));
    }

    @Override
    public BulkOutcome discard(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return access().change(Subject.of(criteria), in -> in.operations().discard(criteria, intent, progress));
    }

    @Override
    public Erasure erase(AggregateKey aggregate, boolean includeUnpublished, Intent intent) {
        return access().change(
                        aggregate, in -> in.operations().erase(in.stored(aggregate), includeUnpublished, intent));
    }

    @Override
    public Erasure erase(UUID id, Intent intent) {
        return access().change(Subject.NONE, in -> in.operations().erase(id, intent));
    }

    @Override
    public Erasure eraseTenant(String tenant, Intent intent) {
        return TenantEraser.sum(
                access().inStoresOf(tenant, in -> in.operations().eraseTenant(tenant, intent)));
    }

    @Override
    public BulkOutcome replay(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return access().change(Subject.of(criteria), in -> in.operations().replay(criteria, intent, progress));
    }

    @Override
    public Outcome reprocess(UUID id, String consumer, Intent intent) {
        return access().change(Subject.NONE, in -> in.operations().reprocess(id, consumer, intent));
    }

    @Override
    public Outcome pause(String channel, Intent intent) {
        return access().change(Subject.NONE, in -> in.operations().pause(channel, intent));
    }

    @Override
    public Outcome resume(String channel, Intent intent) {
        return access().change(Subject.NONE, in -> in.operations().resume(channel, intent));
    }

    @Override
    public Outcome restartSequences(Intent intent) {
        return access().asOperator(Subject.NONE, in -> in.operations().restartSequences(intent));
    }
}
