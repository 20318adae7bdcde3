package org.eeoutbox.jpa.dialect.innodb;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.eeoutbox.jpa.dialect.InboxDialect.TransactionMark;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.jspecify.annotations.NullMarked;

/**
 * Notices a rollback, but tolerates a commit. Both remove a savepoint, so the server's counters tell them apart. The savepoint
 * is still needed, because a statement that merely fails counts as a rollback too.
 */
@NullMarked
record RollbackMark(SavepointMark savepoint, Map<String, String> counters) implements TransactionMark {

    private static final String ROLLBACKS = "handler_rollback";

    /** Of all sessions. There is no deadlock without a lock wait. */
    private static final String LOCK_WAITS = "innodb_row_lock_waits";

    /** The usual statements that commit. Another one matters only in a call in which a statement has also failed. */
    private static final List<String> COMMITS =
            List.of("com_commit", "com_begin", "com_truncate", "com_create_table", "com_alter_table", "com_drop_table");

    private static final String QUERY = "SHOW SESSION STATUS WHERE variable_name IN ('"
            + String.join(
                    "', '",
                    Stream.concat(Stream.of(ROLLBACKS, LOCK_WAITS), COMMITS.stream())
                            .toList()) + "')";

    static RollbackMark set(CallerSql sql) {
        return new RollbackMark(SavepointMark.set(sql), read(sql));
    }

    /** The savepoint comes last, since JPA marks the transaction for rollback if it is missing. */
    @Override
    public boolean remains(CallerSql sql) {
        Map<String, String> now = read(sql);
        if (!hasChanged(ROLLBACKS, now)) {
            return true;
        }
        boolean committed = COMMITS.stream().anyMatch(counter -> hasChanged(counter, now));
        return (committed && !hasChanged(LOCK_WAITS, now)) || savepoint.remains(sql);
    }

    private boolean hasChanged(String counter, Map<String, String> now) {
        return !Objects.equals(counters.get(counter), now.get(counter));
    }

    private static Map<String, String> read(CallerSql sql) {
        Map<String, String> counters = new HashMap<>();
        for (Object[] row : sql.query(QUERY)) {
            counters.put(String.valueOf(row[0]).toLowerCase(Locale.ROOT), String.valueOf(row[1]));
        }
        return counters;
    }
}
