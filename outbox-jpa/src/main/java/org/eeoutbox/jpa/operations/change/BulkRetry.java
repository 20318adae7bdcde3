package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.backlog.RequestedWaits;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.spi.OutboxStore.Failed;

/** Makes the retries of many events due, and explains what else they wait for. For one run. */
public final class BulkRetry {

    static final String NOT_PARKED =
            "A broker's message that is not parked waits in its node's memory, and a restart retries it.";

    private static final String NONE_WAITS =
            "No matching event waits for a retry. Retry a quarantined event by its ID, or many with 'retry --failed'. "
                    + NOT_PARKED;

    private final Operator operator;
    private final Intent intent;

    private final Set<String> channels = new TreeSet<>();
    private long matched;
    private long done;
    private boolean circuitOpen;

    public BulkRetry(Operator operator, Intent intent) {
        this.operator = operator;
        this.intent = intent;
    }

    public Outcome run(EventCriteria criteria) {
        if (criteria.state() != EventState.WAITING) {
            throw new OutboxOperationException(
                    "A retry needs waiting events, but the criteria select " + criteria.state()
                            + " ones. To retry quarantined events, use retryFailed or 'outboxctl retry --failed'.");
        }
        // If a running event were due, another node would call its consumer a second time.
        EventQuery query = EventQuery.of(criteria)
                .and("e.reason IN (?, ?) AND e.error_kind <> ?", Waiting.RETRY, Waiting.REPLAY, Failed.RUNNING);
        ShardBatches.forEach(operator, query, this::retry);
        if (done > 0) {
            return new Outcome(true, operator.run("read the pauses", this::explain));
        }
        return Audit.decide(
                operator,
                "retry",
                "events",
                intent,
                session -> Decision.rejected(matched == 0 ? NONE_WAITS : explain(session), null, null));
    }

    private void retry(List<LocatedEvent> rows) {
        done += operator.run("retry events", intent.dryRun(), session -> makeDue(session, rows));
        matched += rows.size();
        channels.add(rows.get(0).aggregate().channel());
        circuitOpen |= rows.stream().anyMatch(row -> EventActions.waitsFor(row.info(), RequestedWaits.CIRCUIT_OPEN));
    }

    /** Leaves out an event that has been tried or reserved since it was listed, which has changed its due time. */
    private int makeDue(Session session, List<LocatedEvent> rows) throws SQLException {
        List<Decision> decisions = LockedEvents.lock(
                        session, rows, (listed, now) -> now.waiting().equals(listed.waiting()))
                .makeDue();
        Audit.writeAll(session, "retry", intent, decisions);
        return decisions.size();
    }

    private String explain(Session session) throws SQLException {
        StringBuilder text = new StringBuilder("Events whose retry is brought forward to now: " + done + ".");
        if (matched > done) {
            text.append(" Already due, or tried meanwhile: " + (matched - done) + ".");
        }
        for (String channel : channels) {
            session.pauseNote(channel).ifPresent(note -> text.append(" " + note));
        }
        if (circuitOpen) {
            text.append(" Some wait for an open circuit breaker, which only a successful call closes."
                    + " It tries one event every few seconds, and the others follow its first success.");
        }
        return text.toString();
    }
}
