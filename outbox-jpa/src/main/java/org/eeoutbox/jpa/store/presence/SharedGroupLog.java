package org.eeoutbox.jpa.store.presence;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ConsumerReport.PartitionShare;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * Logs when a foreign member takes partitions of one of this node's Kafka groups. The status forgets that member once it has left, so
 * the log has to tell from when to replay. Not thread-safe.
 */
final class SharedGroupLog {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    private Set<String> logged = Set.of();

    /** Returns the channels that miss events. Costs no query while this node holds all partitions, and reads the reports only if the nodes together lack some. */
    Set<String> check(NodeReport own, Sql sql) throws SQLException {
        List<ConsumerReport> sharing =
                own.consumers().stream().filter(SharedGroupLog::lacksPartitions).toList();
        Set<String> found = new HashSet<>();
        if (!sharing.isEmpty()
                && sql.exists(
                        "SELECT 1 FROM outbox_report WHERE stopped = ? AND seen_at > "
                                + sql.syntax().later()
                                + " GROUP BY channel, consumer HAVING SUM(partitions_held) < MIN(partitions_total)",
                        false,
                        -Liveness.NODE_VALIDITY.toMillis())) {
            NodeReports reports = new ReportTable(sql).read();
            for (ConsumerReport each : sharing) {
                String channel = each.channel();
                PartitionShare foreign =
                        reports.foreignPartitions(each.ownChannel()).orElse(null);
                if (foreign != null
                        && !reports.hasUnreported(channel)
                        && found.add(channel)
                        && !logged.contains(channel)) {
                    warn(channel, foreign, reports.silentMember(each.ownChannel()));
                }
            }
        }
        logged = found;
        return found;
    }

    private static boolean lacksPartitions(ConsumerReport report) {
        PartitionShare share = report.intake().partitions();
        return share != null && share.held() < share.total();
    }

    private static void warn(String channel, PartitionShare foreign, Optional<ReportedNode> silent) {
        LOG.log(
                System.Logger.Level.WARNING,
                "OUTBOX-136 Somebody else with the same group.id holds {0} of the {1} partitions of channel ''{2}'', so the"
                        + " consumers here miss those events. Give that application its own group. Then replay the events at"
                        + " their producer, from the time when it joined, which is usually a minute before this line.{3}",
                foreign.held(),
                foreign.total(),
                channel,
                silent.map(node -> " But first check whether the silent node "
                                + node.report().name() + " still runs and holds them, since then nothing is missed.")
                        .orElse(""));
    }
}
