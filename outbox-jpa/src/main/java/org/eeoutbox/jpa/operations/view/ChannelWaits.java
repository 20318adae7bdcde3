package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.EventReader;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Scans;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.store.backlog.RequestedWaits;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.Nullable;

/**
 * Why a channel's events wait, judged by the first ones that have a due time.
 *
 * @param notes sentences that each begin with a space
 * @param degraded whether an event cannot be delivered although it uses no attempt
 * @param slowCall the sentence about the oldest event that is in a slow call, beginning with a space; empty if there is none
 * @param slowAge that event's age. Zero for an unordered one, which may have been delayed on purpose
 */
record ChannelWaits(String notes, boolean degraded, String slowCall, Duration slowAge) {

    static final ChannelWaits NONE = new ChannelWaits("", false, "", Duration.ZERO);

    /** Such a failure uses no attempt, so its event never reaches the quarantine. */
    private static final String STORE_FAILURE = OutboxStoreException.class.getSimpleName();

    static ChannelWaits read(Sql sql, Instant now, String channel, int shards) throws SQLException {
        Instant minuteAgo = now.minus(OverviewQuery.MAX_LAG);
        String allShards =
                IntStream.range(0, shards).mapToObj(Integer::toString).collect(Collectors.joining(","));
        Fragment rows = Fragment.of(
                " FROM (SELECT id, error_kind, occurred_at FROM outbox_waiting WHERE channel = ? AND shard IN ("
                        + allShards + ") AND available_at >= ?" + sql.syntax().limit(Scans.CAP) + ") w",
                channel,
                minuteAgo);
        Map<String, Long> kinds = new HashMap<>();
        sql.list(
                        row -> Map.entry(row.getString("error_kind"), row.getLong("total")),
                        Fragment.of("SELECT error_kind, COUNT(*) AS total")
                                .append(rows)
                                .append(" WHERE error_kind IS NOT NULL GROUP BY error_kind"))
                .forEach(count -> kinds.put(count.getKey(), count.getValue()));

        EventReader events = new EventReader(sql);
        // An open breaker leaves its rows overdue, but each probe gives one a new due time. Without any, it may have
        // closed.
        boolean open = kinds.containsKey(RequestedWaits.CIRCUIT_OPEN);
        String notes = "";
        EventInfo failing = kinds.containsKey(STORE_FAILURE) ? oldest(sql, rows, STORE_FAILURE) : null;
        boolean stuck = false;
        if (failing != null && failing.occurredAt().isBefore(minuteAgo)) {
            stuck = true;
            notes += " Event " + events.knownId(failing)
                    + " is retried without limit, because the outbox's tables fail for it."
                    + " Another session may hold its inbox key.";
        }
        EventInfo running = kinds.containsKey(Failed.RUNNING) ? oldest(sql, rows, Failed.RUNNING) : null;
        String slowCall = "";
        Duration slowAge = Duration.ZERO;
        if (running != null) {
            slowCall = " Event " + events.knownId(running) + " is "
                    + (running.occurredAt().isBefore(minuteAgo) ? "over a minute old, and " : "")
                    + "reserved by a node."
                    + running.failure().map(progress -> " " + progress.error()).orElse("");
            slowAge = running.sequence().isPresent() ? Duration.between(running.occurredAt(), now) : Duration.ZERO;
        }
        return new ChannelWaits(
                notes + cause(channel, kinds, slowCall) + counts(kinds),
                open || stuck || kinds.containsKey(Failed.UNKNOWN_TYPE) || kinds.containsKey(Failed.WRONG_STORE),
                slowCall,
                slowAge);
    }

    /** A node's own report replaces any advice, since only the node knows whether the consumer can still be called. */
    private static String cause(String channel, Map<String, Long> kinds, String slowCall) {
        boolean open = kinds.containsKey(RequestedWaits.CIRCUIT_OPEN);
        if (!slowCall.isEmpty()) {
            return (open ? " Its circuit breaker is open." : "") + slowCall;
        }
        if (open) {
            return " Its circuit breaker is open, so failed events wait without using attempts. Restore the service that it calls, unless their errors blame the events.";
        }
        return Copies.isCopy(channel) ? commonestFailure(kinds) : "";
    }

    private static @Nullable EventInfo oldest(Sql sql, Fragment rows, String kind) throws SQLException {
        Optional<UUID> id = sql.first(
                row -> sql.uuid(row, "id"),
                Fragment.of("SELECT id")
                        .append(rows)
                        .append(
                                " WHERE error_kind = ? ORDER BY occurred_at"
                                        + sql.syntax().limit(1),
                                kind));
        if (id.isEmpty()) {
            return null;
        }
        // The call may have ended since, and the row would then have its error.
        return new EventReader(sql)
                .first(StateTable.WAITING, Fragment.of("e.id = ? AND e.error_kind = ?", id.get(), kind), "")
                .map(LocatedEvent::info)
                .orElse(null);
    }

    /** A failure's kind is the name of an exception's class, while the outbox's own kinds are in lower case. */
    private static String commonestFailure(Map<String, Long> kinds) {
        return kinds.entrySet().stream()
                .filter(kind -> kind.getKey().chars().anyMatch(Character::isUpperCase))
                .max(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(kind -> count("Events to be retried after " + kind.getKey(), kind.getValue()))
                .orElse("");
    }

    private static String counts(Map<String, Long> kinds) {
        return count("Events in slow calls, or next for one", kinds.get(Failed.RUNNING))
                + count(
                        "Events waiting at their consumer's request or for an unavailable tenant",
                        kinds.get(Failed.RETRY_AFTER))
                + count("Events waiting for a deployment that knows their type", kinds.get(Failed.UNKNOWN_TYPE))
                + count("Events whose tenant has another store, or no known one", kinds.get(Failed.WRONG_STORE));
    }

    private static String count(String label, @Nullable Long count) {
        return count == null ? "" : " " + label + ": " + count + ".";
    }
}
