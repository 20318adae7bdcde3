package org.eeoutbox.jpa.operations.tables;

import java.sql.SQLException;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Sql.Work;

/** Runs statements that select history by event id or aggregate id, so that they use its indexes. */
public final class HistoryLookUp {

    private HistoryLookUp() {}

    public static <T> T run(Sql sql, Work<T> statements) throws SQLException {
        sql.syntax().preferIndexes(sql.connection(), true);
        T result = statements.in(sql);
        sql.syntax().preferIndexes(sql.connection(), false);
        return result;
    }

    /** For statements that are look-ups in the history only under a condition. */
    public static <T> T runIf(boolean isLookUp, Sql sql, Work<T> statements) throws SQLException {
        return isLookUp ? run(sql, statements) : statements.in(sql);
    }
}
