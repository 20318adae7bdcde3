package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.operations.Filters;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.RetryReport;

/**
 * Retries all failed events, whether they await a retry or are quarantined. For one run.
 *
 * <p>The relay keeps working meanwhile. Waiting events come first, so that one which it quarantines is not missed. An event that it has
 * delivered or is delivering needs no retry, and is not counted.
 */
public final class FailedEventsRetry {

    /** An event as it was before its retry. */
    private record Retried(EventInfo event, boolean skipped) {}

    private final Operator operator;
    private final Intent intent;
    private final Consumer<BulkOutcome> progress;
    private final Set<String> channels = new TreeSet<>();
    private long done;
    private long quarantined;
    private long skipped;

    public FailedEventsRetry(Operator operator, Intent intent, Consumer<BulkOutcome> progress) {
        this.operator = operator;
        this.intent = intent;
        this.progress = progress;
    }

    public RetryReport run(EventCriteria criteria) {
        if (!StateTable.of(criteria.state()).hasFailures() || criteria.isScheduled()) {
            throw new OutboxOperationException(
                    "Pending, scheduled and published events have not failed. Select waiting or quarantined ones.");
        }
        retryAll(select(criteria, EventState.WAITING)
                .and("e.reason IN (?, ?) AND e.error_kind IS NOT NULL", Waiting.RETRY, Waiting.REPLAY));
        retryAll(select(criteria, EventState.QUARANTINED).and("e.quarantined_at <= ?", operator.now()));
        return operator.run("read the pauses", this::report);
    }

    private static EventQuery select(EventCriteria given, EventState state) {
        EventCriteria criteria = new Filters(
                        given.tenant(),
                        given.channel(),
                        given.consumer(),
                        /* includeParked= */ true,
                        given.aggregateType(),
                        given.aggregateId(),
                        given.type(),
                        given.errorKind(),
                        given.from(),
                        given.until())
                .in(state);
        return EventQuery.of(given.id().map(criteria::id).orElse(criteria));
    }

    private void retryAll(EventQuery query) {
        ShardBatches.forEach(operator, query, rows -> {
            operator.run("retry events", intent.dryRun(), session -> retry(session, rows))
                    .forEach(this::count);
            progress.accept(outcome());
        });
    }

    private List<Retried> retry(Session session, List<LocatedEvent> rows) throws SQLException {
        ChannelConsumers consumers = ChannelConsumers.read(session);
        LockedEvents events =
                LockedEvents.lock(session, rows, (listed, now) -> now.state() == listed.state() && now.hasFailed());
        List<Decision> decisions =
                events.retry().stream().map(consumers::explainChange).toList();
        Audit.writeAll(session, "republish", intent, decisions);
        return events.rows().stream()
                .map(event -> new Retried(event, events.isSkipped(event)))
                .toList();
    }

    private void count(Retried retried) {
        done++;
        quarantined += EventActions.isQuarantined(retried.event()) ? 1 : 0;
        skipped += retried.skipped() ? 1 : 0;
        channels.add(retried.event().aggregate().channel());
    }

    private BulkOutcome outcome() {
        return new BulkOutcome(done, done, Map.of());
    }

    private RetryReport report(Session session) throws SQLException {
        List<String> notes = new ArrayList<>();
        if (done == 0) {
            notes.add("No matching event awaits a retry or is quarantined. " + BulkRetry.NOT_PARKED);
        } else {
            notes.add("By state: " + (done - quarantined) + " retrying, " + quarantined + " quarantined.");
        }
        if (skipped > 0) {
            notes.add("Events that their aggregates have skipped, and that arrive out of order: " + skipped + ".");
        }
        for (String channel : channels) {
            session.pauseNote(channel).ifPresent(notes::add);
        }
        ChannelConsumers consumers = ChannelConsumers.read(session);
        return new RetryReport(outcome(), channels.stream().map(consumers::of).toList(), notes);
    }
}
