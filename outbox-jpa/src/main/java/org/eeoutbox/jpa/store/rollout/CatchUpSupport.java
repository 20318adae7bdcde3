package org.eeoutbox.jpa.store.rollout;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.spi.OutboxStore.ServedConsumer;

/**
 * What relays record in each store about an idempotent consumer, so that a catch-up repeats no effect. It is the
 * row of outbox_rollout for the consumer's parking channel.
 */
public final class CatchUpSupport {

    private static final String KEY = " WHERE channel = ? AND consumer = ?";

    private CatchUpSupport() {}

    /** Returns the time before which a consumer may have run without the inbox, or the epoch if none is known. */
    public static Instant keysExpectedFrom(Sql sql, String channel, String consumer) throws SQLException {
        return new RolloutTable(sql)
                .newest(Parking.channel(channel, consumer), consumer).stream()
                        .map(RolloutRow::expectedFrom)
                        .findFirst()
                        .orElse(Instant.EPOCH);
    }

    /**
     * Renews a consumer's row. Must precede the renewal of outbox_consumer, which overwrites the only evidence that a consumer of the
     * same name has lacked the inbox.
     *
     * @param types the event types that it takes; empty for any
     * @param namesWithoutInbox the other names that it would have without {@code @Idempotent}
     */
    public static void renew(Sql sql, ServedConsumer consumer, Set<String> types, Set<String> namesWithoutInbox)
            throws SQLException {
        String channel = Parking.channel(consumer.channel(), consumer.name());
        String update = "UPDATE outbox_rollout SET seen_at = CURRENT_TIMESTAMP" + KEY;
        String raise = "UPDATE outbox_rollout SET expected_from = ?" + KEY + " AND expected_from < ?";
        String insert =
                "INSERT INTO outbox_rollout (channel, consumer, type, remedy, started_at, expected_from, seen_at)"
                        + " VALUES (?, ?, ?, ?, ?, ?, CURRENT_TIMESTAMP)";
        Sql.Work<Integer> write = any -> {
            Instant from = lastRunWithoutInbox(sql, consumer, types, namesWithoutInbox);
            if (sql.update(update, channel, consumer.name()) > 0) {
                return sql.update(raise, from, channel, consumer.name(), from);
            }
            // The start time keeps every node from taking the row for that of a newer node.
            return sql.update(
                    insert,
                    channel,
                    consumer.name(),
                    MissedEvents.ANY_TYPE,
                    Remedy.CATCH_UP.name(),
                    Instant.EPOCH,
                    from);
        };
        sql.unlessDenied(write, 0);
    }

    /** A node may have run for a while after it last renewed its row in outbox_consumer. */
    private static Instant lastRunWithoutInbox(
            Sql sql, ServedConsumer consumer, Set<String> types, Set<String> otherNames) throws SQLException {
        List<Instant> ends = new ArrayList<>(List.of(Instant.EPOCH));
        sql.forEach(
                row -> {
                    String name = row.getString("consumer");
                    String taken = row.getString("taken");
                    boolean sameEvents =
                            taken == null || types.isEmpty() || taken.lines().anyMatch(types::contains);
                    if (sameEvents && (name.equals(consumer.name()) || otherNames.contains(name))) {
                        ends.add(requireNonNull(sql.instant(row, "seen_at")).plus(Liveness.CONSUMER_VALIDITY));
                    }
                },
                "SELECT consumer, seen_at, CASE WHEN types_seen_at = seen_at THEN types END AS taken"
                        + " FROM outbox_consumer WHERE channel = ? AND idempotent = ?",
                consumer.channel(),
                false);
        return Collections.max(ends);
    }
}
