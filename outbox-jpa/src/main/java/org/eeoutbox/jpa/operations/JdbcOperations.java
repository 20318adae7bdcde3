package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.eeoutbox.jpa.operations.Place.Row;
import org.eeoutbox.jpa.store.state.StackTraces;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventPage;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.ParkedEvent;
import org.eeoutbox.operations.Repair;

/** The operations of one operator, in local transactions. */
final class JdbcOperations implements OutboxOperations {

    private final Transactions transactions;
    private final Audit audit;
    private final TenantUse tenants;

    JdbcOperations(Transactions transactions, Audit audit, TenantUse tenants) {
        this.transactions = transactions;
        this.audit = audit;
        this.tenants = tenants;
    }

    @Override
    public EventPage find(EventCriteria criteria, int limit, Optional<String> from) {
        Paging paging = new Paging(limit, MAX_PAGE);
        if (criteria.isScheduled()) {
            ScheduledQuery query = new ScheduledQuery(criteria, paging, from);
            return transactions.run("find scheduled events", session -> query.read(session.sql()));
        }
        Conditions conditions = Conditions.of(criteria);
        from.ifPresent(position -> Position.apply(conditions, Place.of(criteria.state()), position));
        List<Row> rows = transactions.run(
                "find events", session -> Finder.page(session.sql(), criteria, conditions, paging.rowsToRead()));
        Page<EventInfo> page = paging.page(rows, Row::info, Position::after);
        return new EventPage(page.items(), page.next());
    }

    @Override
    public Optional<EventDetails> show(UUID id) {
        return transactions.run("show event " + id, session -> {
            Optional<Row> row = Finder.anywhere(session.sql(), id);
            return row.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new EventDetails(
                            row.get().info(), Blocks.of(session.sql(), row.get().aggregate())));
        });
    }

    @Override
    public Optional<String> stackTrace(UUID id) {
        return transactions.run(
                "read the stack trace of event " + id, session -> new StackTraces(session.sql()).of(id));
    }

    @Override
    public List<ParkedEvent> parked(String id) {
        return transactions.run("find parked events", session -> new ParkedCopies(session.sql()).find(id));
    }

    @Override
    public Optional<EventContent> content(UUID id) {
        return transactions.run("read event " + id, session -> Finder.content(session.sql(), id));
    }

    @Override
    public Outcome repair(UUID id, Repair repair, Intent intent) {
        return decide("repair", "event " + id, intent, session -> EventActions.repair(session, id, repair, tenants));
    }

    @Override
    public Outcome republish(UUID id, Intent intent) {
        return decide("republish", "event " + id, intent, session -> EventActions.republish(session, id));
    }

    @Override
    public Outcome discard(UUID id, Intent intent) {
        return decide("discard", "event " + id, intent, session -> EventActions.discard(session, id));
    }

    @Override
    public Outcome release(AggregateKey aggregate, Intent intent) {
        return decide(
                "release",
                storable(aggregate).toString(),
                intent,
                session -> AggregateActions.release(session, aggregate, tenants));
    }

    @Override
    public Outcome skip(AggregateKey aggregate, UUID event, Intent intent) {
        return decide(
                "skip",
                storable(aggregate).toString(),
                intent,
                session -> AggregateActions.skip(session, aggregate, event, tenants));
    }

    private static AggregateKey storable(AggregateKey aggregate) {
        EventCriteria.in(EventState.WAITING)
                .channel(aggregate.channel())
                .aggregateType(aggregate.type())
                .aggregateId(aggregate.id());
        return aggregate;
    }

    private Outcome decide(String action, String subject, Intent intent, Transactions.Work<Decision> work) {
        return transactions.run(action + " " + subject, intent.dryRun(), session -> {
            Decision decision = work.in(session);
            audit.decided(session.sql(), action, intent, decision);
            return decision.outcome();
        });
    }

    @Override
    public BulkOutcome republish(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return new Bulk(transactions, audit, intent).run("republish", EventActions::republish, criteria, progress);
    }

    @Override
    public BulkOutcome discard(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return new Bulk(transactions, audit, intent).run("discard", EventActions::discard, criteria, progress);
    }

    @Override
    public Erasure erase(AggregateKey aggregate, boolean includeUnpublished, Intent intent) {
        storable(aggregate);
        boolean amongTenants = transactions.run("erase the aggregate", session -> tenants.isInUse(session.sql()));
        return new AggregateEraser(transactions, audit, intent, aggregate, amongTenants).run(includeUnpublished);
    }

    @Override
    public Erasure erase(UUID id, Intent intent) {
        return new EventEraser(transactions, audit, intent).run(id);
    }

    @Override
    public Erasure eraseTenant(String tenant, Intent intent) {
        return new TenantEraser(transactions, audit, intent, TenantRows.validName(tenant)).run();
    }

    @Override
    public BulkOutcome replay(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return new Replay(transactions, audit, intent).run(criteria, progress);
    }

    @Override
    public Outcome reprocess(UUID id, String consumer, Intent intent) {
        Reprocess.checkName(consumer);
        return decide("reprocess", "event " + id, intent, session -> new Reprocess(session, id, consumer).decide());
    }

    @Override
    public Outcome pause(String channel, Intent intent) {
        return switchTo("pause", channel, intent, "paused_since = CURRENT_TIMESTAMP", "paused_since IS NULL", "paused");
    }

    @Override
    public Outcome resume(String channel, Intent intent) {
        return switchTo("resume", channel, intent, "paused_since = NULL", "paused_since IS NOT NULL", "not paused");
    }

    private Outcome switchTo(
            String action, String channel, Intent intent, String assignment, String condition, String state) {
        EventCriteria.in(EventState.PENDING).channel(channel);
        return transactions.run(action + " the channel " + channel, intent.dryRun(), session -> {
            int changed = session.sql()
                    .update("UPDATE outbox_channel SET " + assignment + " WHERE channel = ? AND " + condition, channel);
            Outcome outcome = changed > 0
                    ? new Outcome(true, "The channel '" + channel + "' is " + state + " now.")
                    : new Outcome(false, whyNot(session, channel, state));
            audit.aboutChannel(
                    session.sql(),
                    action,
                    intent,
                    channel,
                    outcome.done() ? null : Decision.NOTHING_DONE + outcome.explanation());
            return outcome;
        });
    }

    private static String whyNot(Session session, String channel, String state) throws SQLException {
        List<String> channels = session.channels();
        return channels.contains(channel)
                ? "The channel '" + channel + "' is " + state + "; nothing changed."
                : "Unknown channel '" + channel + "'. Known channels: " + channels + ".";
    }

    @Override
    public Outcome restartSequences(Intent intent) {
        return new SequenceRestart(transactions, audit).run(intent);
    }
}
