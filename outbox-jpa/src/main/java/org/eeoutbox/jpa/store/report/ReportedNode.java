package org.eeoutbox.jpa.store.report;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import org.eeoutbox.internal.report.NodeReport;

/** A node's last report. Its times are by the database's clock. */
public record ReportedNode(NodeReport report, Instant startedAt, Instant seenAt, boolean stopped) {

    public boolean isRunning(Instant now) {
        return !stopped && seenAt.isAfter(now.minus(NodeReport.VALIDITY));
    }

    /** Where the node publishes one of its channels. */
    public String destinationOf(String channel) {
        return requireNonNull(report.destinations().get(channel));
    }
}
