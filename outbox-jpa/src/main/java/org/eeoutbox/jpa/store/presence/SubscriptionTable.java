package org.eeoutbox.jpa.store.presence;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.ConsumerPause;

/**
 * The consumers that can be paused, in outbox_subscription. Nodes add them, and operators set their pauses. Unlike
 * {@link ConsumerTable}, it also has the consumers of nodes without a relay, and only in the default store.
 */
public record SubscriptionTable(Sql sql) {

    private static final String KEY = " WHERE channel = ? AND consumer = ?";

    /**
     * A consumer's row in outbox_subscription.
     *
     * @param running whether a node has reported it lately
     * @param bypassed whether a running node has since reported its channel without it, and so does not wait for its
     *     pause
     * @param seenAt when it was last reported
     */
    public record Row(
            Subscription subscription,
            boolean running,
            boolean bypassed,
            Optional<ConsumerPause> pause,
            Instant seenAt) {

        /**
         * Whether one deployment is known to have both consumers. A node reports all its consumers with the same
         * timestamp.
         */
        public boolean isDeployedWith(Row other) {
            return seenAt.equals(other.seenAt);
        }

        /** Returns the channels that no relay claims because this consumer is paused. */
        public Set<String> stoppedChannels() {
            if (!running || pause.isEmpty()) {
                return Set.of();
            }
            return bypassed ? Set.of(subscription.ownChannel()) : subscription.stoppedByPause();
        }
    }

    /**
     * Records a node's consumers as running, except those whose names are too long for the table. The rows are written
     * in a fixed order, so that two nodes do not deadlock.
     */
    public void report(List<Subscription> consumers) throws SQLException {
        String update = "UPDATE outbox_subscription SET is_local = ?, parks = ?, seen_at = ?" + KEY;
        String insert = "INSERT INTO outbox_subscription (is_local, parks, seen_at, channel, consumer)"
                + " VALUES (?, ?, ?, ?, ?)";
        Instant now = sql.now();
        for (Subscription each : consumers.stream()
                .filter(own -> own.channel().length() <= OutboxMessage.MAX_CHANNEL)
                .filter(own -> own.consumer().length() <= DescribedConsumer.MAX_NAME)
                .sorted(Comparator.comparing(Subscription::ownChannel))
                .toList()) {
            Object[] values = {each.local(), each.parks(), now, each.channel(), each.consumer()};
            if (sql.update(update, values) == 0) {
                sql.update(insert, values);
            }
        }
    }

    /** Returns the parking channels of the paused consumers. */
    public Set<String> paused() throws SQLException {
        return Set.copyOf(sql.list(
                SubscriptionTable::ownChannel,
                "SELECT channel, consumer FROM outbox_subscription WHERE paused_since IS NOT NULL"));
    }

    /** Returns for each consumer's parking channel whether only an operator removes that consumer. */
    Map<String, Boolean> keptByConsumer() throws SQLException {
        Map<String, Boolean> kept = new HashMap<>();
        sql.forEach(
                row -> kept.put(ownChannel(row), sql.instant(row, "kept_since") != null),
                "SELECT channel, consumer, kept_since FROM outbox_subscription");
        return kept;
    }

    private static String ownChannel(ResultSet row) throws SQLException {
        return Parking.channel(row.getString("channel"), row.getString("consumer"));
    }

    /** Locks the rows in the order of {@link #report}. */
    void keep(List<DescribedConsumer> consumers) throws SQLException {
        for (DescribedConsumer each : consumers.stream()
                .sorted(Comparator.comparing(DescribedConsumer::ownChannel))
                .toList()) {
            sql.update(
                    "UPDATE outbox_subscription SET kept_since = CURRENT_TIMESTAMP" + KEY + " AND kept_since IS NULL",
                    each.source().channel(),
                    each.name());
        }
    }

    /** Lets a release remove a consumer again, should it return. */
    public void stopKeeping(String channel, String consumer) throws SQLException {
        sql.update("UPDATE outbox_subscription SET kept_since = NULL" + KEY, channel, consumer);
    }

    public List<Row> all() throws SQLException {
        Instant now = sql.now();
        return sql.list(
                row -> read(row, now),
                "SELECT channel, consumer, is_local, parks, seen_at, paused_since, paused_by, pause_reason,"
                        + " (SELECT MAX(o.seen_at) FROM outbox_subscription o WHERE o.channel = s.channel) AS channel_seen_at"
                        + " FROM outbox_subscription s ORDER BY channel, consumer");
    }

    private Row read(ResultSet row, Instant now) throws SQLException {
        String channel = row.getString("channel");
        String consumer = row.getString("consumer");
        String actor = requireNonNullElse(row.getString("paused_by"), "");
        String reason = requireNonNullElse(row.getString("pause_reason"), "");
        Instant seen = requireNonNull(sql.instant(row, "seen_at"));
        Instant channelSeen = requireNonNull(sql.instant(row, "channel_seen_at"));
        return new Row(
                new Subscription(channel, consumer, row.getBoolean("is_local"), row.getBoolean("parks")),
                Liveness.consumerRuns(seen, now),
                Liveness.consumerRuns(channelSeen, now) && channelSeen.isAfter(seen),
                Optional.ofNullable(sql.instant(row, "paused_since"))
                        .map(since -> new ConsumerPause(channel, consumer, since, actor, reason)),
                seen);
    }

    /** Pauses a consumer, and returns false if it was already paused. */
    public boolean pause(Subscription consumer, String actor, String reason) throws SQLException {
        String update = "UPDATE outbox_subscription SET paused_since = CURRENT_TIMESTAMP, paused_by = ?,"
                + " pause_reason = ?" + KEY + " AND paused_since IS NULL";
        return sql.update(update, actor, reason, consumer.channel(), consumer.consumer()) > 0;
    }

    /** Resumes a consumer, and returns false if it was not paused. */
    public boolean resume(Subscription consumer) throws SQLException {
        String update = "UPDATE outbox_subscription SET paused_since = NULL, paused_by = NULL, pause_reason = NULL"
                + KEY + " AND paused_since IS NOT NULL";
        return sql.update(update, consumer.channel(), consumer.consumer()) > 0;
    }
}
