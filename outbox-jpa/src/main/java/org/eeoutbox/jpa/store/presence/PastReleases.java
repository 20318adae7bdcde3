package org.eeoutbox.jpa.store.presence;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.NodeDirectory.TypeUse;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * What the tables remember of releases that no longer run, whose scheduled events may become due months later.
 * outbox_rollout shows until when a consumer has taken a type, and the newest description with that type shows its group.
 */
record PastReleases(Sql sql) {

    private record Use(DescribedConsumer.Source source, String consumer, DescribedConsumer.TakenType type) {}

    /** A clean stop sets {@code seen_at} back by the validity, so the sum is then the time of that stop. */
    List<TypeUse> typeUses(String channel) throws SQLException {
        Sql.Mapper<TypeUse> mapper = row -> new TypeUse(
                row.getString("consumer"),
                row.getString("type"),
                requireNonNull(sql.instant(row, "seen_at")).plus(Liveness.CONSUMER_VALIDITY));
        String query = "SELECT consumer, type, seen_at FROM outbox_rollout WHERE channel = ? ORDER BY consumer";
        return sql.unlessDenied(any -> sql.list(mapper, query, channel), List.of());
    }

    List<DescribedConsumer> consumersOf(String channel) throws SQLException {
        return newestFirst().stream()
                .flatMap(node -> node.consumers().stream())
                .filter(each -> each.source().channel().equals(channel))
                .distinct()
                .toList();
    }

    /**
     * Selects the nodes for which newer descriptions have every consumer and type that may be owed a copy, and show
     * that a named application has had each of its consumers.
     */
    List<UUID> superseded(List<UUID> nodes) throws SQLException {
        if (nodes.isEmpty()) {
            return nodes;
        }
        Set<Use> seen = new HashSet<>();
        Set<List<String>> hasRun = new HashSet<>();
        Set<UUID> needed = new HashSet<>();
        for (NodeDescription node : newestFirst()) {
            for (DescribedConsumer each : node.consumers()) {
                boolean newest = node.hasConfiguredName() && hasRun.add(List.of(node.application(), each.ownChannel()));
                if (seen.addAll(usesOf(each)) || newest) {
                    needed.add(node.id());
                }
            }
        }
        return nodes.stream().filter(id -> !needed.contains(id)).toList();
    }

    private static List<Use> usesOf(DescribedConsumer consumer) {
        DescribedConsumer.Source source = consumer.source();
        if (!source.sharesCopies() || source.group().equals(DescribedConsumer.Source.LOCAL)) {
            return List.of();
        }
        return consumer.types().stream()
                .map(type -> new Use(source, consumer.name(), type))
                .toList();
    }

    private List<NodeDescription> newestFirst() throws SQLException {
        return new DescriptionTable(sql)
                .all().values().stream()
                        .sorted(Comparator.comparing(NodeDirectory.Entry::describedAt)
                                .reversed())
                        .map(NodeDirectory.Entry::node)
                        .toList();
    }
}
