package org.eeoutbox.jpa.store.copies;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.ConsumerPause;

/**
 * The consumers that can be paused, in outbox_subscription. Nodes add them, and operators set their pauses. Unlike
 * {@link ConsumerTable}, it also has the consumers of nodes without a relay, and only in the default store.
 */
public record SubscriptionTable(Sql sql) {

    public static final int SCHEMA_VERSION = 7;

    private static final String KEY = " WHERE channel = ? AND consumer = ?";

    /** {@code running} tells whether a node has reported the consumer lately. */
    public record Row(Subscription subscription, boolean running, Optional<ConsumerPause> pause) {}

    /** The rows are written in one order, so that two nodes do not deadlock. Names that do not fit are left out. */
    public void report(List<Subscription> consumers) throws SQLException {
        String update = "UPDATE outbox_subscription SET is_local = ?, parks = ?, seen_at = CURRENT_TIMESTAMP" + KEY;
        String insert = "INSERT INTO outbox_subscription (is_local, parks, channel, consumer, seen_at)"
                + " VALUES (?, ?, ?, ?, CURRENT_TIMESTAMP)";
        for (Subscription each : consumers.stream()
                .filter(own -> own.channel().length() <= OutboxMessage.MAX_CHANNEL)
                .filter(own -> own.consumer().length() <= ConsumerTable.MAX_NAME)
                .sorted(Comparator.comparing(Subscription::ownChannel))
                .toList()) {
            Object[] values = {each.local(), each.parks(), each.channel(), each.consumer()};
            if (sql.update(update, values) == 0) {
                sql.update(insert, values);
            }
        }
    }

    /** The own channels of the paused consumers. */
    public Set<String> paused() throws SQLException {
        return Set.copyOf(sql.list(
                row -> Parking.channel(row.getString("channel"), row.getString("consumer")),
                "SELECT channel, consumer FROM outbox_subscription WHERE paused_since IS NOT NULL"));
    }

    public List<Row> all() throws SQLException {
        Instant recent = sql.now().minus(ConsumerTable.VALIDITY);
        return sql.list(
                row -> read(row, recent),
                "SELECT channel, consumer, is_local, parks, seen_at, paused_since, paused_by, pause_reason"
                        + " FROM outbox_subscription ORDER BY channel, consumer");
    }

    private Row read(ResultSet row, Instant recent) throws SQLException {
        String channel = row.getString("channel");
        String consumer = row.getString("consumer");
        String actor = requireNonNullElse(row.getString("paused_by"), "");
        String reason = requireNonNullElse(row.getString("pause_reason"), "");
        return new Row(
                new Subscription(channel, consumer, row.getBoolean("is_local"), row.getBoolean("parks")),
                requireNonNull(sql.instant(row, "seen_at")).isAfter(recent),
                Optional.ofNullable(sql.instant(row, "paused_since"))
                        .map(since -> new ConsumerPause(channel, consumer, since, actor, reason)));
    }

    /** Returns false if it is paused already. */
    public boolean pause(Subscription consumer, String actor, String reason) throws SQLException {
        String update = "UPDATE outbox_subscription SET paused_since = CURRENT_TIMESTAMP, paused_by = ?,"
                + " pause_reason = ?" + KEY + " AND paused_since IS NULL";
        return sql.update(update, actor, reason, consumer.channel(), consumer.consumer()) > 0;
    }

    /** Returns false if it is not paused. */
    public boolean resume(Subscription consumer) throws SQLException {
        String update = "UPDATE outbox_subscription SET paused_since = NULL, paused_by = NULL, pause_reason = NULL"
                + KEY + " AND paused_since IS NOT NULL";
        return sql.update(update, consumer.channel(), consumer.consumer()) > 0;
    }
}
