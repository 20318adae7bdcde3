package org.eeoutbox.jpa.store.presence;

import static java.util.Objects.requireNonNull;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.report.Bottleneck;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ConsumerReport.Calls;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.ConsumerReport.LongCall;
import org.eeoutbox.internal.report.ConsumerReport.PartitionShare;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.internal.report.ReportWriter.Conflict;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Texts;
import org.eeoutbox.operations.EventCriteria;
import org.jspecify.annotations.Nullable;

/** The statements on outbox_report, whose columns v9.sql and v10.sql explain. */
public record ReportTable(Sql sql) {

    /** A locked table must not keep a node's connection from delivery for long. */
    public static final int TIMEOUT_SECONDS = 2;

    private static final int MAX_TEXT = 255;
    private static final int ROWS_PER_STATEMENT = 500;

    private static final String NODE_COLUMNS = "node, node_name, started_at, stopped, seen_at, channel, consumer, ";
    private static final String CONSUMER_COLUMNS =
            "reception, lag_records, lag_seconds, retry_seconds, call_method, call_seconds,"
                    + " call_expected, stopping_calls, busiest, diverted, failure_class, failure_sql_state,"
                    + " bottleneck, partitions_held, partitions_total";

    /** Replaces a node's rows in the caller's transaction, and returns their number. Leaves out names that do not fit. */
    int replace(NodeReport report, Instant startedAt) throws SQLException {
        List<Object[]> channels = new ArrayList<>();
        for (Map.Entry<String, String> each : report.destinations().entrySet()) {
            FailureSummary failure = report.failures().get(each.getKey());
            channels.add(Arrays.<@Nullable Object>asList(
                            each.getKey(),
                            "",
                            text(each.getValue()),
                            failure == null ? null : text(failure.exception()))
                    .toArray());
        }
        List<Object[]> consumers = new ArrayList<>();
        for (ConsumerReport each : report.consumers()) {
            if (each.channel().length() <= OutboxMessage.MAX_CHANNEL
                    && each.consumer().length() <= MAX_TEXT) {
                consumers.add(values(each).toArray());
            }
        }
        Fragment node =
                Fragment.of("(?, ?, ?, ?, CURRENT_TIMESTAMP, ", report.id(), text(report.name()), startedAt, false);
        remove(List.of(report.id()));
        insert(node, "destination, failure_class", channels);
        insert(node, CONSUMER_COLUMNS, consumers);
        return channels.size() + consumers.size();
    }

    private List<@Nullable Object> values(ConsumerReport report) throws SQLException {
        Intake intake = report.intake();
        Calls calls = report.calls();
        LongCall call = calls.longest();
        FailureSummary failure = report.failure();
        List<@Nullable Object> values = new ArrayList<@Nullable Object>(Arrays.<@Nullable Object>asList(
                report.channel(),
                report.consumer(),
                intake.reception().code(),
                intake.records(),
                intake.lag().toSeconds(),
                intake.retrying().toSeconds(),
                call == null ? null : text(call.method()),
                call == null ? 0 : call.elapsed().toSeconds(),
                call != null && call.expected(),
                calls.stopping(),
                calls.busiest(),
                calls.diverted(),
                failure == null ? null : text(failure.exception()),
                failure == null ? null : failure.sqlState()));
        PartitionShare share = intake.partitions();
        values.add(calls.bottleneck().name());
        values.add(share == null ? null : share.held());
        values.add(share == null ? null : share.total());
        return values;
    }

    private String text(String text) throws SQLException {
        return Texts.storable(sql, text, MAX_TEXT);
    }

    private void insert(Fragment node, String columns, List<Object[]> rows) throws SQLException {
        for (List<Object[]> chunk : Chunks.of(rows, ROWS_PER_STATEMENT)) {
            List<Fragment> values = chunk.stream()
                    .map(row -> node.append(Sql.repeat("?", row.length) + ")", row))
                    .toList();
            sql.update(Fragment.of("INSERT INTO outbox_report (" + NODE_COLUMNS + columns + ") VALUES ")
                    .append(Fragment.join(", ", values)));
        }
    }

    /** Renews a node's rows without changing their facts, and returns their number. */
    int touch(UUID node, boolean stopped) throws SQLException {
        return sql.update(
                "UPDATE outbox_report SET seen_at = CURRENT_TIMESTAMP, stopped = ? WHERE node = ?", stopped, node);
    }

    /** Removes the reports of nodes that are long gone, except for the destinations that show a {@link WrongDestination}. */
    void removeObsolete(NodeReports reports) throws SQLException {
        List<UUID> obsolete = new ArrayList<>(reports.obsolete());
        for (WrongDestination wrong : reports.wrongDestinations()) {
            List<UUID> evidence = Stream.of(wrong.node(), wrong.predecessor())
                    .map(node -> node.report().id())
                    .filter(obsolete::contains)
                    .toList();
            if (!evidence.isEmpty() && wrong.isInHistory(sql)) {
                obsolete.removeAll(evidence);
                sql.update(Fragment.of("DELETE FROM outbox_report WHERE destination IS NULL")
                        .and(Fragment.in("node", evidence)));
            }
        }
        remove(obsolete);
    }

    /** Forgets the wrong destinations whose events a replay has sent again, and returns their number. */
    public int replayed(NodeReports reports, EventCriteria criteria, Instant start) throws SQLException {
        int rows = 0;
        for (WrongDestination wrong : reports.wrongDestinations()) {
            if (wrong.isCoveredBy(criteria, start)) {
                rows += sql.update(
                        "DELETE FROM outbox_report WHERE node = ? AND channel = ? AND consumer = ''",
                        wrong.node().report().id(),
                        wrong.channel());
            }
        }
        return rows;
    }

    private void remove(List<UUID> nodes) throws SQLException {
        for (List<UUID> chunk : Chunks.of(nodes, ROWS_PER_STATEMENT)) {
            sql.update(Fragment.of("DELETE FROM outbox_report").where(Fragment.in("node", chunk)));
        }
    }

    /** Removes a consumer from all reports. A node that still has it reports it again. */
    public void forget(String channel, String consumer) throws SQLException {
        sql.update("DELETE FROM outbox_report WHERE channel = ? AND consumer = ?", channel, consumer);
    }

    boolean hasConsumerWithoutNode() throws SQLException {
        return sql.exists(
                "SELECT 1 FROM outbox_report WHERE destination IS NULL GROUP BY channel, consumer"
                        + " HAVING COUNT(CASE WHEN stopped = ? AND seen_at > "
                        + sql.syntax().later() + " THEN 1 END) = 0",
                false,
                -Liveness.NODE_VALIDITY.toMillis());
    }

    List<Conflict> conflictsOf(UUID node) throws SQLException {
        return sql.list(
                row -> new Conflict(row.getString(1), row.getString(2), row.getString(3)),
                "SELECT o.channel, o.node_name, o.destination FROM outbox_report r JOIN outbox_report o ON o.channel = r.channel"
                        + " WHERE r.node = ? AND o.destination <> r.destination AND o.stopped = ? AND o.seen_at > "
                        + sql.syntax().later(),
                node,
                false,
                -Liveness.NODE_VALIDITY.toMillis());
    }

    /** Reads all reports, and finds the running nodes that write none. */
    public NodeReports read() throws SQLException {
        Instant now = sql.now();
        Map<UUID, ReportedNode> nodes = new LinkedHashMap<>();
        sql.forEach(
                row -> add(row, nodes),
                "SELECT " + NODE_COLUMNS + CONSUMER_COLUMNS
                        + ", destination FROM outbox_report ORDER BY started_at, channel, consumer");
        List<NodeReports.Unreported> others = new ArrayList<>(sql.list(
                row -> new NodeReports.Unreported(
                        sql.uuid(row, "id"), row.getString("consumers").lines().toList(), time(row, "seen_at")),
                "SELECT id, consumers, seen_at FROM outbox_node WHERE seen_at > ?",
                now.minus(Liveness.NODE_VALIDITY)));
        Map<UUID, NodeDirectory.Entry> descriptions = new DescriptionTable(sql).all();
        others.removeIf(other -> {
            ReportedNode same = nodes.get(other.id());
            return same == null
                    ? isStarting(other, descriptions.get(other.id()))
                    : (same.stopped() || same.isRunning(now));
        });
        Map<String, Boolean> kept = sql.unlessDenied(any -> new SubscriptionTable(sql).keptByConsumer(), Map.of());
        return new NodeReports(now, List.copyOf(nodes.values()), others, descriptions, kept);
    }

    /** Whether a node has not renewed its row since its start. In a crash loop, there is always such a node. */
    private static boolean isStarting(NodeReports.Unreported node, NodeDirectory.@Nullable Entry description) {
        return description != null
                && node.seenAt().isBefore(description.describedAt().plus(Liveness.NODE_RENEWAL.dividedBy(2)));
    }

    private void add(ResultSet row, Map<UUID, ReportedNode> nodes) throws SQLException {
        UUID id = sql.uuid(row, "node");
        ReportedNode node = nodes.get(id);
        if (node == null) {
            NodeReport empty =
                    new NodeReport(id, row.getString("node_name"), new TreeMap<>(), new ArrayList<>(), new TreeMap<>());
            node = new ReportedNode(empty, time(row, "started_at"), time(row, "seen_at"), row.getBoolean("stopped"));
            nodes.put(id, node);
        }
        String destination = row.getString("destination");
        if (destination == null) {
            node.report().consumers().add(consumer(row));
        } else {
            node.report().destinations().put(row.getString("channel"), destination);
            String failure = row.getString("failure_class");
            if (failure != null) {
                node.report().failures().put(row.getString("channel"), new FailureSummary(failure, null));
            }
        }
    }

    private static ConsumerReport consumer(ResultSet row) throws SQLException {
        Long records = row.getObject("lag_records") == null ? null : row.getLong("lag_records");
        String method = row.getString("call_method");
        String exception = row.getString("failure_class");
        LongCall call = method == null
                ? null
                : new LongCall(method, seconds(row, "call_seconds"), row.getBoolean("call_expected"));
        int total = row.getInt("partitions_total");
        return new ConsumerReport(
                row.getString("channel"),
                row.getString("consumer"),
                new Intake(
                        Reception.of(row.getString("reception")),
                        records,
                        seconds(row, "lag_seconds"),
                        seconds(row, "retry_seconds"),
                        total == 0 ? null : new PartitionShare(row.getInt("partitions_held"), total)),
                new Calls(
                        call,
                        row.getInt("stopping_calls"),
                        row.getBoolean("busiest"),
                        row.getBoolean("diverted"),
                        Bottleneck.of(row.getString("bottleneck"))),
                exception == null ? null : new FailureSummary(exception, row.getString("failure_sql_state")));
    }

    private static Duration seconds(ResultSet row, String column) throws SQLException {
        return Duration.ofSeconds(row.getLong(column));
    }

    private Instant time(ResultSet row, String column) throws SQLException {
        return requireNonNull(sql.instant(row, column));
    }
}
