package org.eeoutbox.jpa.operations.erase;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.jspecify.annotations.Nullable;

/**
 * The tables of history from which an operator may erase. {@value #DETACHED} exists on databases whose default partition was
 * replaced with the script of an earlier manual. Only an erasure reads it, and no role has been granted that.
 *
 * @param gap the outcome of an erasure that has done all else, if the operator may not delete from that table
 */
record ErasableHistory(List<String> tables, Optional<String> gap) {

    static final String DETACHED = "outbox_published_before";

    private static final List<String> CHANGES = List.of(
            "DELETE FROM outbox_published",
            "DELETE FROM outbox_aggregate",
            "DELETE FROM outbox_inbox_sequence",
            "UPDATE outbox_audit SET aggregateid = NULL, reason = '', detail = NULL");

    /**
     * Finds the history tables from which an operator may erase. Also checks the privileges that every erasure needs,
     * so that none stops half-way.
     */
    static ErasableHistory of(Operator operator) {
        operator.run(
                "check the privileges for erasure",
                /* dryRun= */ true,
                session -> {
                    for (String change : CHANGES) {
                        SQLException denied = denial(session, change + " WHERE 1 = 0");
                        if (denied != null) {
                            throw new OutboxStoreException(
                                    "Nothing was erased. The database user needs the role outbox_eraser besides outbox_operator"
                                            + SqlErrors.describe(denied),
                                    denied);
                        }
                    }
                    return true;
                });
        Names names = operator.schema().names();
        return operator.run(
                "look for detached history",
                /* dryRun= */ true,
                session -> {
                    if (!session.dialect().exists(session.sql().connection(), names, DETACHED)) {
                        return new ErasableHistory(List.of(AggregateRows.HISTORY), Optional.empty());
                    }
                    if (denial(session, "DELETE FROM " + DETACHED + " WHERE 1 = 0 AND id IS NULL") == null) {
                        return new ErasableHistory(List.of(AggregateRows.HISTORY, DETACHED), Optional.empty());
                    }
                    return new ErasableHistory(List.of(AggregateRows.HISTORY), Optional.of(incomplete(names)));
                });
    }

    /** All tables in which an aggregate can have rows. */
    List<String> withOtherTables() {
        return Stream.concat(AggregateRows.TABLES.stream(), tables.stream())
                .distinct()
                .toList();
    }

    /** Runs a statement, and returns the error if the user lacks a privilege for it. */
    private static @Nullable SQLException denial(Session session, String statement) throws SQLException {
        try {
            session.sql().update(statement);
            return null;
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith("42")) {
                return e;
            }
            throw e;
        }
    }

    private static String incomplete(Names names) {
        String table = names.in(DETACHED);
        String role = '"' + names.value("outbox_eraser") + '"';
        return "The erasure is incomplete: the old history in " + table + " may have such events, and this user may not"
                + " delete there. Have its owner drop that table, or run this and erase again: GRANT SELECT, DELETE ON "
                + table + " TO " + role + ";";
    }
}
