package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;

/**
 * Counts the missed events of which a consumer has already processed a successor. It compares the history with the inbox's keys,
 * since the inbox's sequences also move for a failed call, and are not kept with {@code order=ignore}. Used for one run.
 */
final class OvertakenEvents {

    private static final int PAGE = 1_000;

    private record Published(AggregateKey aggregate, String id, long sequence, long position) {}

    private final Operator operator;
    private final String channel;
    private final String consumer;

    /** The sequences of the missed events that are still to be checked. */
    private final Map<AggregateKey, List<Long>> unchecked = new HashMap<>();

    private Instant since = Instant.EPOCH;
    private long count;

    OvertakenEvents(Operator operator, String channel, String consumer) {
        this.operator = operator;
        this.channel = channel;
        this.consumer = consumer;
    }

    /** Takes the missed events in the order of their publication. */
    void add(EventInfo missed) {
        if (unchecked.isEmpty()) {
            since = missed.since();
        }
        missed.sequence()
                .ifPresent(sequence -> unchecked
                        .computeIfAbsent(missed.aggregate(), key -> new ArrayList<>())
                        .add(sequence));
        if (unchecked.size() == PAGE) {
            check();
        }
    }

    long count() {
        check();
        return count;
    }

    /** Reads the aggregates' history backwards, until it has found the last processed event of each. */
    private void check() {
        long position = Long.MAX_VALUE;
        while (!unchecked.isEmpty()) {
            long before = position;
            List<Published> page = operator.run("find later events", session -> read(session.sql(), before));
            Set<String> processed = operator.run("read the inbox", session -> processed(session.sql(), page));
            for (Published event : page) {
                List<Long> missed = processed.contains(event.id()) ? unchecked.remove(event.aggregate()) : null;
                if (missed != null) {
                    count += missed.stream()
                            .filter(sequence -> sequence < event.sequence())
                            .count();
                }
                position = event.position();
            }
            if (page.size() < PAGE) {
                unchecked.clear();
            }
        }
    }

    private List<Published> read(Sql sql, long before) throws SQLException {
        Fragment query = Fragment.of("SELECT aggregatetype, aggregateid, id, sequence, position FROM outbox_published")
                .where(Fragment.in(
                        "aggregateid",
                        unchecked.keySet().stream().map(AggregateKey::id).toList()))
                .and(
                        "channel = ? AND published_at >= ? AND position < ? AND sequence IS NOT NULL",
                        channel,
                        since,
                        before)
                .append(" ORDER BY position DESC" + sql.syntax().limit(PAGE));
        return sql.list(
                row -> new Published(
                        new AggregateKey(channel, row.getString("aggregatetype"), row.getString("aggregateid")),
                        sql.uuid(row, "id").toString(),
                        row.getLong("sequence"),
                        row.getLong("position")),
                query);
    }

    private Set<String> processed(Sql sql, List<Published> events) throws SQLException {
        return Set.copyOf(sql.strings(Fragment.of("SELECT event_id FROM outbox_inbox WHERE consumer = ?", consumer)
                .and(Fragment.in("event_id", events.stream().map(Published::id).toList()))));
    }
}
