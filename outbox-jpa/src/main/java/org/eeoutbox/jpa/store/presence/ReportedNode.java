package org.eeoutbox.jpa.store.presence;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeReport;

/** A node's last report. Its times are by the database's clock. */
public record ReportedNode(NodeReport report, Instant startedAt, Instant seenAt, boolean stopped) {

    public boolean isRunning(Instant now) {
        return !stopped && Liveness.nodeRuns(seenAt, now);
    }

    /** Whether it has been stopped or silent for longer than a redeployment or a passing fault takes. */
    public boolean mayBeRetired(Instant now) {
        return !Liveness.consumerRuns(seenAt, now);
    }

    /** Where the node publishes one of its channels. */
    public String destinationOf(String channel) {
        return requireNonNull(report.destinations().get(channel));
    }
}
