package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Where;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;

/**
 * Answers that come when the claim has ended. Meanwhile another relay may have tried an event of outbox_waiting, and an
 * operator may have repaired it or sent it once more; then the answer is about something else. One that is not there any
 * more needs no answer: it was published, or an operator has to decide about it. That needs the shard's lock.
 *
 * <p>And the database may have failed over to a server that had not heard of an event yet, and has given its position to
 * another one.
 */
final class LateAnswers {

    private static final String READ =
            "SELECT " + EventColumns.ALL + ", " + ClaimReader.Source.DUE.extra() + " FROM outbox_waiting";

    private final Map<UUID, Row> waiting = new HashMap<>();
    private final Set<UUID> pending = new HashSet<>();

    LateAnswers(Sql sql, Dialect dialect, ShardId shard, Outcome outcome) throws SQLException {
        List<Row> wereWaiting = rows(outcome, Row::isWaiting);
        List<Row> mayBePending = rows(outcome, row -> !row.isWaiting() || row.isParked());
        if (!wereWaiting.isEmpty()) {
            Where where = EventTable.select(sql, dialect, shard, wereWaiting);
            Sql.Mapper<Row> mapper = row -> EventTable.read(dialect, row, shard, BlockedAggregates.NONE);
            sql.list(mapper, READ + where.text(), where.parameters())
                    .forEach(row -> waiting.put(row.event().id(), row));
        }
        if (!mayBePending.isEmpty()) {
            Where where = EventTable.select(sql, dialect, shard, mayBePending);
            String query = "SELECT id FROM outbox_event" + where.text();
            pending.addAll(sql.list(row -> dialect.uuid(row, 1), query, where.parameters()));
        }
    }

    private static List<Row> rows(Outcome outcome, Predicate<Row> filter) {
        return Stream.concat(
                        outcome.published().stream(), outcome.failed().stream().map(Failed::claimed))
                .map(Row.class::cast)
                .filter(filter)
                .toList();
    }

    /** The answers that are about what is there now. */
    Outcome valid(Outcome outcome) {
        List<Claimed> published = outcome.published().stream()
                .map(this::relocated)
                .filter(this::hasLeft)
                .toList();
        List<Failed> failed = outcome.failed().stream()
                .map(f -> new Failed(relocated(f.claimed()), f.counts(), f.kind(), f.error(), f.retryAfter(), f.hold()))
                .filter(this::isLastTry)
                .toList();
        return new Outcome(published, failed);
    }

    /** When its claim ended, an event sent from a long queue became the first of it, or returned to outbox_event. */
    private Claimed relocated(Claimed claimed) {
        Row then = (Row) claimed;
        if (!then.isParked()) {
            return then;
        }
        Row now = waiting.get(then.event().id());
        if (now == null) {
            return then.withReason(null);
        }
        if (now.isResuming() && isSameContent(then, now)) {
            return now;
        }
        // Another relay may have tried it since. Then it blocks its aggregate, and an ack must unblock that.
        return now.isParked() ? then : then.withReason(Waiting.RESUMING);
    }

    /** Whether the broker has what is to be sent, also if others have failed to send it since. */
    private boolean hasLeft(Claimed claimed) {
        Row then = (Row) claimed;
        if (!then.isWaiting()) {
            return pending.contains(then.event().id());
        }
        Row now = waiting.get(then.event().id());
        return now != null
                && isSameContent(then, now)
                && (isUntouched(then, now) || !now.isReplay() && !then.isReplay());
    }

    private boolean isLastTry(Failed failed) {
        Row then = (Row) failed.claimed();
        if (!then.isWaiting()) {
            return pending.contains(then.event().id());
        }
        Row now = waiting.get(then.event().id());
        return now != null && isSameContent(then, now) && isUntouched(then, now);
    }

    /** Whoever tries an event, or sends it once more, gives it another time. */
    private static boolean isUntouched(Row then, Row now) {
        return then.attempts() == now.attempts()
                && then.reason().equals(now.reason())
                && Objects.equals(then.availableAt(), now.availableAt());
    }

    private static boolean isSameContent(Row then, Row now) {
        OutboxMessage sent = then.event().message();
        OutboxMessage next = now.event().message();
        return sent.contentType().equals(next.contentType())
                && sent.headers().equals(next.headers())
                && Arrays.equals(sent.payload().orElse(null), next.payload().orElse(null));
    }
}
