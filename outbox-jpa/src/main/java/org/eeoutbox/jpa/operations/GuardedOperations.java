package org.eeoutbox.jpa.operations;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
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
@Transactional(Transactional.TxType.NOT_SUPPORTED)
public class GuardedOperations implements OutboxOperations {

    @Inject
    private OperationsDatabase database;

    @Inject
    @Any
    private Instance<Object> beans;

    /** For CDI. */
    protected GuardedOperations() {}

    private OutboxOperations asCaller() {
        return database.as(RoleCheck.operator(beans));
    }

    private OutboxOperations asViewer() {
        return database.as(RoleCheck.viewer(beans));
    }

    @Override
    public EventPage find(EventCriteria criteria, int limit, Optional<String> from) {
        return asViewer().find(criteria, limit, from);
    }

    @Override
    public Optional<EventDetails> show(UUID id) {
        return asViewer().show(id);
    }

    @Override
    public List<ParkedEvent> parked(String id) {
        return asViewer().parked(id);
    }

    @Override
    public Optional<EventContent> content(UUID id) {
        return asCaller().content(id);
    }

    @Override
    public Outcome repair(UUID id, Repair repair, Intent intent) {
        return asCaller().repair(id, repair, intent);
    }

    @Override
    public Outcome republish(UUID id, Intent intent) {
        return asCaller().republish(id, intent);
    }

    @Override
    public Outcome discard(UUID id, Intent intent) {
        return asCaller().discard(id, intent);
    }

    @Override
    public Outcome release(AggregateKey aggregate, Intent intent) {
        return asCaller().release(aggregate, intent);
    }

    @Override
    public Outcome skip(AggregateKey aggregate, UUID event, Intent intent) {
        return asCaller().skip(aggregate, event, intent);
    }

    @Override
    public BulkOutcome republish(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return asCaller().republish(criteria, intent, progress);
    }

    @Override
    public BulkOutcome discard(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return asCaller().discard(criteria, intent, progress);
    }

    @Override
    public Erasure erase(AggregateKey aggregate, boolean includeUnpublished, Intent intent) {
        return asCaller().erase(aggregate, includeUnpublished, intent);
    }

    @Override
    public Erasure erase(UUID id, Intent intent) {
        return asCaller().erase(id, intent);
    }

    @Override
    public BulkOutcome replay(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return asCaller().replay(criteria, intent, progress);
    }

    @Override
    public Outcome pause(String channel, Intent intent) {
        return asCaller().pause(channel, intent);
    }

    @Override
    public Outcome resume(String channel, Intent intent) {
        return asCaller().resume(channel, intent);
    }

    @Override
    public Outcome restartSequences(Intent intent) {
        return asCaller().restartSequences(intent);
    }
}
