package org.eeoutbox.jpa.store.presence;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.internal.report.ReportWriter;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.jspecify.annotations.Nullable;

/**
 * Writes a node's report. An unchanged one takes two statements, whatever the number of channels: one renews it, and one looks for
 * conflicts. A node that shares a Kafka group also runs those of {@link SharedGroupLog}. Not thread-safe.
 */
public final class JdbcReportWriter implements ReportWriter {

    private static final String FAILURE = "Cannot write this node's report";
    private static final Duration CLEANUP_INTERVAL = Duration.ofHours(1);

    private record Written(NodeReport report, Instant startedAt, int rows) {}

    private final SqlRunner runner;
    private final LongSupplier clock;
    private final SharedGroupLog sharedGroups = new SharedGroupLog();

    /** The channels that have had a conflict, for as long as they may need a replay. */
    private final Set<String> split = new HashSet<>();

    private volatile Set<String> withMissedEvents = Set.of();

    private @Nullable Written written;
    private long cleanupAt;

    public JdbcReportWriter(SqlRunner runner, LongSupplier nanoClock) {
        this.runner = runner;
        this.clock = nanoClock;
        this.cleanupAt = nanoClock.getAsLong();
    }

    @Override
    public List<Conflict> write(NodeReport report) {
        Optional<List<Conflict>> renewed = renewIfUnchanged(report);
        List<Conflict> conflicts = renewed.isPresent() ? renewed.get() : replace(report);
        cleanUpIfDue();
        return conflicts;
    }

    /** Rows are missing if an operator or another node has removed them while this node was silent. */
    private Optional<List<Conflict>> renewIfUnchanged(NodeReport report) {
        Written last = written;
        if (last == null || !last.report().equals(report)) {
            return Optional.empty();
        }
        return runner.read(
                FAILURE,
                sql -> sql.connection().getAutoCommit() && table(sql).touch(report.id(), false) == last.rows()
                        ? Optional.of(compareWithOthers(report, sql))
                        : Optional.empty());
    }

    private List<Conflict> replace(NodeReport report) {
        Instant startedAt = written == null ? runner.read(FAILURE, Sql::now) : written.startedAt();
        // If the commit's outcome is unknown, no number of rows matches, and the next report replaces them again.
        written = new Written(report, startedAt, -1);
        written = new Written(
                report, startedAt, runner.commit(FAILURE, sql -> table(sql).replace(report, startedAt)));
        return runner.read(FAILURE, sql -> compareWithOthers(report, sql));
    }

    private List<Conflict> compareWithOthers(NodeReport report, Sql sql) throws SQLException {
        Set<String> missing = new HashSet<>(sharedGroups.check(report, sql.withTimeout(ReportTable.TIMEOUT_SECONDS)));
        List<Conflict> conflicts = table(sql).conflictsOf(report.id());
        if (!split.isEmpty()) {
            NodeReports reports = table(sql).read();
            for (WrongDestination wrong : reports.wrongDestinations()) {
                if (!reports.running().contains(wrong.node()) && wrong.isInHistory(sql)) {
                    missing.add(wrong.channel());
                }
            }
            split.retainAll(missing);
        }
        conflicts.forEach(each -> split.add(each.channel()));
        withMissedEvents = missing;
        return conflicts;
    }

    @Override
    public boolean hasMissedEvents(String channel) {
        return withMissedEvents.contains(channel);
    }

    private void cleanUpIfDue() {
        long now = clock.getAsLong();
        if (now - cleanupAt >= 0) {
            cleanupAt = now + CLEANUP_INTERVAL.toNanos();
            runner.commit(FAILURE, sql -> {
                table(sql).removeObsolete(table(sql).read());
                return true;
            });
        }
    }

    @Override
    public void stopped() {
        Written last = written;
        if (last != null) {
            runner.commit(FAILURE, sql -> table(sql).touch(last.report().id(), true));
        }
    }

    private static ReportTable table(Sql sql) {
        return new ReportTable(sql.withTimeout(ReportTable.TIMEOUT_SECONDS));
    }
}
