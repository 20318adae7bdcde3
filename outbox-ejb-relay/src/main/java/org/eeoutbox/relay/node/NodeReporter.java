package org.eeoutbox.relay.node;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.internal.report.ReportWriter;
import org.eeoutbox.internal.report.ReportWriter.Conflict;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.StopTask;

/**
 * Writes a node's report every 15 seconds, and sooner when a consumer's trouble begins, grows or ends. It warns of nodes that publish
 * a channel elsewhere. Delivery never waits for it. Thread-safe.
 */
final class NodeReporter {

    private static final System.Logger LOG = Log.named("org.eeoutbox.relay");

    private final Supplier<Optional<ReportWriter>> opener;
    private final Supplier<NodeReport> source;
    private final LongSupplier clock;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile List<Conflict> conflicts = List.of();
    private volatile Optional<ReportWriter> writer = Optional.empty();
    private volatile boolean stopped;
    private List<?> urgentFacts = List.of();
    private long dueAt;

    NodeReporter(Supplier<Optional<ReportWriter>> opener, Supplier<NodeReport> source, LongSupplier nanoClock) {
        this.opener = opener;
        this.source = source;
        this.clock = nanoClock;
        this.dueAt = nanoClock.getAsLong();
    }

    /** Blocks while the database does, unless another thread is already writing. */
    void reportIfDue() {
        if (!lock.tryLock()) {
            return;
        }
        try {
            NodeReport report = source.get();
            List<?> urgent = List.of(
                    report.failures().keySet(),
                    report.consumers().stream().map(NodeReporter::urgentFactsOf).toList());
            long now = clock.getAsLong();
            if (!stopped && (now - dueAt >= 0 || !urgent.equals(urgentFacts))) {
                dueAt = now + Liveness.NODE_RENEWAL.toNanos();
                urgentFacts = urgent;
                writer = writer.or(opener);
                writer.ifPresent(open -> warn(report, open.write(report)));
            }
        } catch (OutboxException e) {
            // The relay logs an outage, and outboxctl doctor names a missing privilege.
            LOG.log(Level.DEBUG, "Could not write this node's report.", e);
        } finally {
            lock.unlock();
        }
    }

    /** Leaves out what healthy traffic changes all the time. */
    private static List<Object> urgentFactsOf(ConsumerReport report) {
        return List.of(
                report.intake().reception(),
                report.intake().lag(),
                report.intake().retrying(),
                Optional.ofNullable(report.intake().partitions()),
                report.calls().stopping(),
                report.calls().diverted(),
                Optional.ofNullable(report.calls().longest()),
                Optional.ofNullable(report.failure()));
    }

    private void warn(NodeReport own, List<Conflict> found) {
        for (Conflict other : found) {
            if (!conflicts.contains(other)) {
                RelayLog.DESTINATIONS_DIFFER.log(
                        other.channel(), own.destinations().get(other.channel()), other.node(), other.destination());
            }
        }
        conflicts = found;
    }

    /** The number of running nodes that publish a channel to another destination, as of the last report. */
    double conflictsOf(String channel) {
        return (double) conflicts.stream()
                .filter(each -> each.channel().equals(channel))
                .count();
    }

    boolean hasMissedEvents(String channel) {
        return writer.filter(open -> open.hasMissedEvents(channel)).isPresent();
    }

    /** Records a clean stop, after which nothing is written. */
    void stop() {
        stopped = true;
        writer.ifPresent(open -> StopTask.run(() -> {
            lock.lock();
            try {
                open.stopped();
            } catch (RuntimeException e) {
                LOG.log(Level.DEBUG, "Could not report this node's stop.", e);
            } finally {
                lock.unlock();
            }
        }));
    }
}
