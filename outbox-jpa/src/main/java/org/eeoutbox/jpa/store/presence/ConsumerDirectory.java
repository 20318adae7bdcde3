package org.eeoutbox.jpa.store.presence;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.Nullable;

/**
 * Tells the status, {@code doctor} and the commands which consumers exist, and which of them run. It hides which tables the schema
 * has. Operations that change those tables, and whatever concerns missed events, use the tables' own classes instead. Each registration is read once, since a bulk operation asks for each row. Confined to one transaction.
 */
public final class ConsumerDirectory {

    /**
     * A consumer as a relay or a node has registered it.
     *
     * @param local true only if its channel is known to have no broker
     * @param idempotent false also if that is unknown
     * @param types one on each line; null if they are unknown, or if it takes any
     */
    public record Entry(
            String channel,
            String name,
            Instant seenAt,
            boolean running,
            boolean local,
            boolean idempotent,
            @Nullable String types) {

        public String ownChannel() {
            return Parking.channel(channel, name);
        }

        public boolean mayTake(String type) {
            return types == null || ("\n" + types + "\n").contains("\n" + type + "\n");
        }
    }

    private final Sql sql;
    private @Nullable List<SubscriptionTable.Row> subscriptions;
    private @Nullable List<Entry> ofRelays;
    private @Nullable Function<String, Liveness> relayed;

    public ConsumerDirectory(Sql sql) {
        this.sql = sql;
    }

    /** Whether some relay delivers a consumer's parked events and its requests. */
    public Liveness onRelays(String ownChannel) throws SQLException {
        if (relayed == null) {
            Sql.Work<Optional<Set<String>>> read = any -> Optional.of(
                    runningOnRelays().stream().map(Entry::ownChannel).collect(Collectors.toSet()));
            Optional<Set<String>> names = sql.unlessDenied(read, Optional.empty());
            relayed = name -> names.map(all -> all.contains(name) ? Liveness.RUNNING : Liveness.STOPPED)
                    .orElse(Liveness.UNKNOWN);
        }
        return relayed.apply(ownChannel);
    }

    public List<Entry> runningOnRelays() throws SQLException {
        return ofRelays().stream().filter(Entry::running).toList();
    }

    /** The consumers that relays have ever had, in order. Throws if the table may not be read. */
    public List<Entry> ofRelays() throws SQLException {
        if (ofRelays == null) {
            ofRelays = readRelays();
        }
        return ofRelays;
    }

    private List<Entry> readRelays() throws SQLException {

        Instant now = sql.now();
        return sql.list(
                row -> {
                    Instant seenAt = requireNonNull(sql.instant(row, "seen_at"));
                    return new Entry(
                            row.getString("channel"),
                            row.getString("consumer"),
                            seenAt,
                            Liveness.consumerRuns(seenAt, now),
                            /* local= */ false,
                            row.getBoolean("idempotent"),
                            row.getString("types"));
                },
                "SELECT channel, consumer, idempotent, seen_at, CASE WHEN types_seen_at = seen_at THEN types END"
                        + " AS types FROM outbox_consumer ORDER BY channel, consumer");
    }

    /** The consumers that can be paused; none if the table may not be read. */
    public List<SubscriptionTable.Row> subscriptions() throws SQLException {
        if (subscriptions == null) {
            subscriptions = sql.unlessDenied(any -> new SubscriptionTable(sql).all(), List.of());
        }
        return subscriptions;
    }

    /** All readable registrations, often two of a consumer. Only the default store has subscriptions. */
    public List<Entry> all() throws SQLException {
        List<Entry> all = new ArrayList<>(sql.unlessDenied(any -> ofRelays(), List.of()));
        for (SubscriptionTable.Row row : subscriptions()) {
            var each = row.subscription();
            all.add(new Entry(
                    each.channel(),
                    each.consumer(),
                    row.seenAt(),
                    row.running(),
                    each.local(),
                    /* idempotent= */ false,
                    null));
        }
        return all;
    }

    /** What the nodes report now; nothing if the tables may not be read. */
    public NodeReports reports() throws SQLException {
        return sql.unlessDenied(any -> new ReportTable(sql).read(), NodeReports.NONE);
    }

    /** The last reports of the consumers that no node runs. Every node asks, so all reports are read only if there may be one. */
    public List<ConsumerReport> missing() throws SQLException {
        if (!sql.unlessDenied(any -> new ReportTable(sql).hasConsumerWithoutNode(), false)) {
            return List.of();
        }
        NodeReports reports = reports();
        return reports.consumers().stream()
                .flatMap(name -> reports.lastOfMissing(name).stream())
                .map(NodeReports.OnNode::consumer)
                .filter(last -> !reports.hasUnreported(last.channel()))
                .toList();
    }
}
