package org.eeoutbox.jpa.store.report;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.OptionalTables;

/** Finds the consumers that no node runs. Every node asks, so the reports are read only if some consumer has no current one. */
public final class MissingConsumers {

    /** A locked table must not keep a connection from delivery for long. */
    private static final int TIMEOUT_SECONDS = 2;

    private MissingConsumers() {}

    /** Returns their last reports; none if the tables are too old, or may not be read. */
    public static List<ConsumerReport> find(SqlRunner runner) {
        try {
            return runner.read(sql -> OptionalTables.ifUsable(
                    sql.withTimeout(TIMEOUT_SECONDS), ReportTable.SCHEMA_VERSION, MissingConsumers::read, List.of()));
        } catch (SQLException e) {
            throw new OutboxStoreException("Cannot read the nodes' reports" + SqlErrors.describe(e), e);
        }
    }

    private static List<ConsumerReport> read(Sql sql) throws SQLException {
        String withoutCurrentReport = "SELECT 1 FROM outbox_report WHERE destination IS NULL GROUP BY channel, consumer"
                + " HAVING COUNT(CASE WHEN stopped = ? AND seen_at > "
                + sql.syntax().later() + " THEN 1 END) = 0";
        if (!sql.exists(withoutCurrentReport, false, -NodeReport.VALIDITY.toMillis())) {
            return List.of();
        }
        NodeReports reports = new ReportTable(sql).read();
        return reports.consumers().stream()
                .flatMap(name -> reports.lastOfMissing(name).stream())
                .map(NodeReports.OnNode::consumer)
                .filter(last -> !reports.hasUnreported(last.channel()))
                .toList();
    }
}
