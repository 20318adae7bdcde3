package org.eeoutbox.jpa.retention;

import static java.util.Objects.requireNonNull;

import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.eeoutbox.jpa.dialect.RetentionDialect.Runner;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * Which tables may have rows to remove. Asking costs an idle node one statement, where trying costs five per table. If there
 * is no answer, the tables are tried, so that each reports its own failure.
 */
@NullMarked
record OldRows(boolean audit, boolean inbox, boolean sequences) {

    /** As long as a removal waits for a lock. */
    private static final int TIMEOUT_SECONDS = 5;

    static OldRows find(Runner runner, Instant auditBefore, Instant inboxBefore, long sequenceDays) {
        return ask(
                runner,
                new OldRows(true, true, true),
                sql -> sql.first(
                                row -> new OldRows(
                                        isBefore(sql, row, "oldest_action", auditBefore),
                                        isBefore(sql, row, "oldest_key", inboxBefore),
                                        hasOldSequences(sql, row, sequenceDays)),
                                sql.syntax()
                                        .selectValues("(SELECT MIN(at) FROM outbox_audit) AS oldest_action,"
                                                + " (SELECT MIN(processed_at) FROM outbox_inbox) AS oldest_key,"
                                                + " (SELECT MIN(seen_on) FROM outbox_inbox_sequence) AS oldest_sequence, "
                                                + sql.syntax().today() + " AS read_on, CURRENT_TIMESTAMP AS read_at"))
                        .orElseThrow());
    }

    static boolean inHistory(Runner runner, String table, Instant before) {
        return ask(
                runner,
                true,
                sql -> sql.exists(
                        "SELECT published_at FROM " + table + " WHERE published_at < ? ORDER BY published_at"
                                + sql.syntax().limit(1),
                        before));
    }

    private static <T> T ask(Runner runner, T unanswered, Sql.Work<T> question) {
        try {
            return runner.read(sql -> question.in(sql.withTimeout(TIMEOUT_SECONDS)));
        } catch (SQLException e) {
            return unanswered;
        }
    }

    private static boolean isBefore(Sql sql, ResultSet row, String column, Instant limit) throws SQLException {
        Instant oldest = sql.instant(row, column);
        return oldest != null && oldest.isBefore(limit);
    }

    /** Some databases count the days in UTC, and others in the session's zone. */
    private static boolean hasOldSequences(Sql sql, ResultSet row, long days) throws SQLException {
        Date oldest = row.getDate("oldest_sequence");
        if (oldest == null) {
            return false;
        }
        LocalDate lastDay = oldest.toLocalDate().plusDays(days);
        return lastDay.isBefore(row.getDate("read_on").toLocalDate())
                || lastDay.isBefore(LocalDate.ofInstant(requireNonNull(sql.instant(row, "read_at")), ZoneOffset.UTC));
    }
}
