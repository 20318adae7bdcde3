package org.eeoutbox.jpa.db.h2;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.jpa.dialect.Diagnostics;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/** Checks an H2 database. */
@NullMarked
public final class H2Diagnostics implements Diagnostics {

    @Override
    public boolean supports(Dialect dialect) {
        return dialect instanceof H2Dialect;
    }

    @Override
    public List<Finding> durability(Sql sql) {
        return List.of(Finding.warning(
                "H2 does not sync commits to disk.", "Use PostgreSQL, MariaDB or MySQL in production."));
    }

    /** H2 does not list when a transaction began, so this uses the time since its last statement. */
    @Override
    public List<Finding> transactions(Sql sql, Duration age) throws SQLException {
        return sql.list(
                row -> Diagnostics.longTransaction(
                        row.getString("session_id"),
                        row.getLong("age"),
                        "CALL ABORT_SESSION(" + row.getInt("session_id") + ");"),
                """
                SELECT * FROM (SELECT session_id,
                  DATEDIFF(SECOND, COALESCE(sleep_since, executing_statement_start), CURRENT_TIMESTAMP) AS age
                FROM information_schema.sessions WHERE contains_uncommitted) WHERE age >= ?""",
                age.toSeconds());
    }
}
