package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.jspecify.annotations.NullMarked;

/** Checks the database privileges for erasure up front, so that none stops half-way for lack of one. */
@NullMarked
final class EraserRole {

    private static final List<String> CHANGES = List.of(
            "DELETE FROM outbox_published",
            "DELETE FROM outbox_aggregate",
            "DELETE FROM outbox_inbox_sequence",
            "UPDATE outbox_audit SET aggregateid = NULL, reason = '', detail = NULL");

    private EraserRole() {}

    static void require(Transactions transactions) {
        transactions.run(
                "check the privileges for erasure",
                /* dryRun= */ true,
                session -> {
                    try {
                        for (String change : CHANGES) {
                            session.sql().update(change + " WHERE 1 = 0");
                        }
                        return true;
                    } catch (SQLException e) {
                        if (String.valueOf(e.getSQLState()).startsWith("42")) {
                            throw new OutboxStoreException(
                                    "Nothing was erased. The database user needs the role outbox_eraser"
                                            + " besides outbox_operator" + SqlErrors.describe(e),
                                    e);
                        }
                        throw e;
                    }
                });
    }
}
