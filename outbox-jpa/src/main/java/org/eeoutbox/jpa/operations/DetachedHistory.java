package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import org.eeoutbox.jpa.jdbc.Names;
import org.jspecify.annotations.NullMarked;

/**
 * The table outbox_published_before, which holds history on databases whose default partition was replaced with the script
 * of an earlier manual. Nothing but an erasure reads it, and no role has been granted that.
 */
@NullMarked
enum DetachedHistory {
    ABSENT,
    ERASABLE,
    FORBIDDEN;

    static final String TABLE = "outbox_published_before";

    static DetachedHistory find(Transactions transactions) {
        return transactions.run(
                "look for detached history",
                /* dryRun= */ true,
                session -> {
                    if (!session.dialect().exists(session.sql().connection(), transactions.names(), TABLE)) {
                        return ABSENT;
                    }
                    try {
                        session.sql().update("DELETE FROM " + TABLE + " WHERE 1 = 0 AND id IS NULL");
                        return ERASABLE;
                    } catch (SQLException e) {
                        if (String.valueOf(e.getSQLState()).startsWith("42")) {
                            return FORBIDDEN;
                        }
                        throw e;
                    }
                });
    }

    /** The outcome of an erasure that has done all else, while the table is {@link #FORBIDDEN}. */
    static String incomplete(Names names) {
        String table = names.in(TABLE);
        String role = '"' + names.value("outbox_eraser") + '"';
        return "The erasure is incomplete: the old history in " + table + " may have such events, and this user may not"
                + " delete there. Have its owner drop that table, or run this and erase again: GRANT SELECT, DELETE ON "
                + table + " TO " + role + ";";
    }
}
