package org.eeoutbox.jpa.store.rollout;

import static java.util.Objects.requireNonNull;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.spi.Backlog;

/**
 * Finds the channels whose events are overdue because no relay has them, as after a rename. A relay renews its channels' rows in
 * outbox_served however far behind it is. A relay whose user may not write that table has no such rows, so a channel without one counts only if its oldest
 * event has not moved since the last check. The parked events of a consumer that no relay has count too, also in quarantine, since no
 * other gauge shows them. They have their own log message. Thread-safe.
 */
public final class UnservedChannels {
    private static final LogMessage UNSERVED = () -> new LogMessage.Definition(
            "org.eeoutbox.store",
            387,
            Level.WARNING,
            "The channel '%s' of the store '%s' has %s due for up to %s, and no relay seems to have that channel. If it was renamed,"
                    + " keep the old name in outbox.channels, with its connector or its consumers, until it is drained. Otherwise start its application.");

    /** How long an event may be due before its channel is reported. {@code outboxctl doctor} uses the same limit. */
    private static final Duration OVERDUE = Duration.ofMinutes(1);

    /** How much two readings of the same event's due time may differ, since their statements take time. */
    private static final Duration TOLERANCE = Duration.ofSeconds(5);

    private static final String FAILURE = "The relay could not check the other channels";

    private final String store;
    private final SqlRunner runner;
    private final Backlog backlog;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** Since when each overdue channel's oldest event was due at the last check, by {@link System#nanoTime}. */
    private volatile Map<String, Long> dueSince = Map.of();

    public UnservedChannels(String store, SqlRunner runner, Backlog backlog) {
        this.store = store;
        this.runner = runner;
        this.backlog = backlog;
    }

    /**
     * Records this relay's channels, and counts the due events of channels that no relay has. Implements {@link
     * org.eeoutbox.internal.tenant.Store#checkUnserved}.
     */
    public long check(Set<String> served, Duration validity) {
        Map<String, Boolean> valid = renew(served, validity);
        Set<String> others = new TreeSet<>();
        others.addAll(runner.read(
                FAILURE,
                sql -> sql.strings("SELECT channel FROM outbox_channel WHERE paused_since IS NULL AND "
                        + Publisher.RELAY.condition())));
        others.removeIf(name -> served.contains(name) || valid.getOrDefault(name, false));
        return count(others, valid.keySet());
    }

    private long count(Set<String> channels, Set<String> withRow) {
        Map<String, Long> overdue = new HashMap<>();
        long events = 0;
        for (Map.Entry<String, Backlog.Standing> each : backlog.read(channels).entrySet()) {
            String channel = each.getKey();
            boolean parked = ParkingChannel.parse(channel).isPresent();
            if (parked && withRow.contains(channel)) {
                events += each.getValue().quarantined();
            }
            Duration age = each.getValue().oldestAge().orElse(Duration.ZERO);
            if (age.compareTo(OVERDUE) <= 0) {
                continue;
            }
            long since = System.nanoTime() - TimeUnit.NANOSECONDS.convert(age);
            overdue.put(channel, since);
            Long before = dueSince.get(channel);
            if (withRow.contains(channel) || (before != null && since - before < TOLERANCE.toNanos())) {
                events += each.getValue().pending();
                if (!parked && logged.add(channel)) {
                    UNSERVED.log(channel, store, LogText.count(each.getValue().pending(), "event"), age);
                }
            }
        }
        dueSince = overdue;
        logged.retainAll(overdue.keySet());
        return events;
    }

    /**
     * Renews this relay's rows in outbox_served, and returns for each channel there whether its row was still valid.
     * Empty if access is denied.
     */
    private Map<String, Boolean> renew(Set<String> served, Duration validity) {
        // The transaction has nothing else to keep, so it needs no savepoint.
        try {
            return runner.commit(FAILURE, sql -> renew(sql, served, validity));
        } catch (OutboxStoreException e) {
            if (e.getCause() instanceof SQLException cause && SqlErrors.isDenied(cause)) {
                return Map.of();
            }
            throw e;
        }
    }

    private static Map<String, Boolean> renew(Sql sql, Set<String> served, Duration validity) throws SQLException {
        Instant now = sql.now();
        Map<String, Boolean> valid = new HashMap<>();
        sql.forEach(
                row -> valid.put(
                        row.getString("channel"), now.isBefore(requireNonNull(sql.instant(row, "valid_until")))),
                "SELECT channel, valid_until FROM outbox_served");
        sql.update(Fragment.of("UPDATE outbox_served SET valid_until = ?", now.plus(validity))
                .where(Fragment.in("channel", served)));
        for (String channel : new TreeSet<>(served)) {
            if (!valid.containsKey(channel)) {
                sql.update(
                        "INSERT INTO outbox_served (channel, valid_until) VALUES (?, ?)", channel, now.plus(validity));
            }
        }
        return valid;
    }
}
