package org.eeoutbox.jpa.store.presence;

import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.EventCriteria;

/**
 * A node that has published a channel elsewhere than the nodes before and after it, so that their destination may lack its events.
 * The old nodes of a planned move are not such nodes, since they have started before all the new ones.
 *
 * @param predecessor a node with the present destination that has started earlier
 */
public record WrongDestination(String channel, ReportedNode node, ReportedNode predecessor) {

    /** Finds them among all nodes that have published a channel, which are in the order of their starts. */
    static List<WrongDestination> among(List<ReportedNode> publishers, String channel, Instant now) {
        Set<String> present = new HashSet<>();
        publishers.stream()
                .filter(node -> node.isRunning(now))
                .forEach(node -> present.add(node.destinationOf(channel)));
        if (present.isEmpty()) {
            present.add(Collections.max(publishers, Comparator.comparing(ReportedNode::seenAt))
                    .destinationOf(channel));
        }
        List<WrongDestination> found = new ArrayList<>();
        ReportedNode first = null;
        for (ReportedNode node : publishers) {
            if (first == null && present.contains(node.destinationOf(channel))) {
                first = node;
            } else if (first != null && !first.destinationOf(channel).equals(node.destinationOf(channel))) {
                found.add(new WrongDestination(channel, node, first));
            }
        }
        return found;
    }

    /** A little before the node's first report, since a node publishes from its start. */
    public Instant from() {
        return node.startedAt().minus(Liveness.NODE_VALIDITY).truncatedTo(ChronoUnit.SECONDS);
    }

    /** A little after the node's last report, which it may have outlived. */
    public Instant until() {
        return node.seenAt().plus(Liveness.NODE_VALIDITY).truncatedTo(ChronoUnit.SECONDS);
    }

    /** Whether the history has events that the node may have published. */
    public boolean isInHistory(Sql sql) throws SQLException {
        return sql.exists(
                "SELECT 1 FROM outbox_published WHERE published_at >= ? AND published_at < ? AND channel = ?"
                        + sql.syntax().limit(1),
                from(),
                until(),
                channel);
    }

    /** Whether a replay that began at {@code start} has selected all that the node has published. */
    boolean isCoveredBy(EventCriteria replay, Instant start) {
        boolean filtered = Stream.of(
                        replay.tenant(),
                        replay.consumer(),
                        replay.aggregateType(),
                        replay.aggregateId(),
                        replay.type(),
                        replay.id(),
                        replay.errorKind())
                .anyMatch(Optional::isPresent);
        return !filtered
                && !node.isRunning(start)
                && replay.channel().orElse(channel).equals(channel)
                && !replay.from().orElseThrow().isAfter(from())
                && !replay.until().orElseThrow().isBefore(node.stopped() ? node.seenAt() : until())
                && !node.seenAt().isAfter(start);
    }
}
