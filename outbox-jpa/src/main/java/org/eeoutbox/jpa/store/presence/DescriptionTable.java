package org.eeoutbox.jpa.store.presence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.DescribedConsumer.InboxUse;
import org.eeoutbox.internal.report.DescribedConsumer.Source;
import org.eeoutbox.internal.report.DescribedConsumer.TakenType;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Texts;

/** The statements on outbox_node_consumer, whose columns v10.sql explains. */
record DescriptionTable(Sql sql) {

    private static final int MAX_APPLICATION = 255;
    private static final int ROWS_PER_STATEMENT = 500;

    /** A description precedes the node's other rows, so it is kept for this long without them. */
    private static final Duration UNREFERENCED = Duration.ofMinutes(10);

    private static final String COLUMNS =
            "node, application, described_at, channel, reader_group, shares_copies, consumer, idempotent, rejects_gaps, methods, types";

    /** Stores a description, unless it exists. */
    void add(NodeDescription node) throws SQLException {
        if (sql.exists("SELECT 1 FROM outbox_node_consumer WHERE node = ?", node.id())) {
            return;
        }
        Fragment common = Fragment.of(
                "(?, ?, ?, ", node.id(), Texts.storable(sql, node.application(), MAX_APPLICATION), sql.now());
        for (List<DescribedConsumer> chunk : Chunks.of(node.consumers(), ROWS_PER_STATEMENT)) {
            List<Fragment> rows =
                    chunk.stream().map(each -> common.append(values(each))).toList();
            sql.update(Fragment.of("INSERT INTO outbox_node_consumer (" + COLUMNS + ") VALUES ")
                    .append(Fragment.join(", ", rows)));
        }
    }

    private static Fragment values(DescribedConsumer consumer) {
        return Fragment.of(
                "?, ?, ?, ?, ?, ?, ?, ?)",
                consumer.source().channel(),
                consumer.source().group(),
                consumer.source().sharesCopies(),
                consumer.name(),
                consumer.inbox().idempotent(),
                consumer.inbox().rejectsGaps(),
                lines(consumer.methods().stream().map(DescriptionTable::encode)),
                lines(consumer.types().stream().map(each -> encode(each.type()) + '/' + encode(each.subtype()))));
    }

    /** Removes the descriptions of nodes that neither run nor show in the status, unless {@link PastReleases} needs them. */
    void removeUnused() throws SQLException {
        List<UUID> unused = sql.list(
                row -> sql.uuid(row, "node"),
                "SELECT DISTINCT node FROM outbox_node_consumer WHERE described_at < ?"
                        + " AND node NOT IN (SELECT id FROM outbox_node) AND node NOT IN (SELECT node FROM outbox_report)",
                sql.now().minus(UNREFERENCED));
        for (List<UUID> chunk : Chunks.of(new PastReleases(sql).superseded(unused), ROWS_PER_STATEMENT)) {
            sql.update(Fragment.of("DELETE FROM outbox_node_consumer").where(Fragment.in("node", chunk)));
        }
    }

    /** Returns all descriptions by node; none if the table is missing or may not be read. */
    Map<UUID, NodeDirectory.Entry> all() throws SQLException {
        return sql.unlessDenied(any -> read(Fragment.EMPTY), Map.of());
    }

    Map<UUID, NodeDirectory.Entry> read(Fragment condition) throws SQLException {
        Map<UUID, NodeDirectory.Entry> nodes = new HashMap<>();
        sql.forEach(
                row -> addRow(row, nodes),
                Fragment.of("SELECT " + COLUMNS + " FROM outbox_node_consumer")
                        .where(condition)
                        .append(" ORDER BY node, channel, consumer"));
        return nodes;
    }

    private void addRow(ResultSet row, Map<UUID, NodeDirectory.Entry> nodes) throws SQLException {
        UUID id = sql.uuid(row, "node");
        NodeDirectory.Entry entry = nodes.get(id);
        if (entry == null) {
            var node = new NodeDescription(id, row.getString("application"), new ArrayList<>());
            entry = new NodeDirectory.Entry(node, requireNonNull(sql.instant(row, "described_at")));
            nodes.put(id, entry);
        }
        entry.node().consumers().add(consumer(row));
    }

    private static DescribedConsumer consumer(ResultSet row) throws SQLException {
        return new DescribedConsumer(
                new Source(row.getString("channel"), row.getString("reader_group"), row.getBoolean("shares_copies")),
                row.getString("consumer"),
                new InboxUse(row.getBoolean("idempotent"), row.getBoolean("rejects_gaps")),
                row.getString("methods").lines().map(DescriptionTable::decode).collect(Collectors.toSet()),
                row.getString("types").lines().map(DescriptionTable::type).collect(Collectors.toSet()));
    }

    private static TakenType type(String line) {
        int slash = line.indexOf('/');
        return new TakenType(decode(line.substring(0, slash)), decode(line.substring(slash + 1)));
    }

    private static String lines(Stream<String> items) {
        return items.sorted().collect(Collectors.joining("\n"));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, UTF_8);
    }
}
