package org.eeoutbox.jpa.dialect.innodb;

import org.eeoutbox.jpa.dialect.InboxDialect.TransactionMark;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.jspecify.annotations.NullMarked;

/** A savepoint outlives a failed statement and the rollback to a later savepoint, but neither a deadlock nor a commit. */
@NullMarked
final class SavepointMark implements TransactionMark {

    private static final int NO_SUCH_SAVEPOINT = 1305;

    private SavepointMark() {}

    static SavepointMark set(CallerSql sql) {
        sql.update("SAVEPOINT outbox_call");
        return new SavepointMark();
    }

    /** Releasing a savepoint is the only harmless way to ask for it. */
    @Override
    public boolean remains(CallerSql sql) {
        try {
            sql.update("RELEASE SAVEPOINT outbox_call");
            set(sql);
            return true;
        } catch (RuntimeException e) {
            if (SqlErrors.cause(e)
                    .filter(cause -> cause.getErrorCode() == NO_SUCH_SAVEPOINT)
                    .isEmpty()) {
                throw e;
            }
            return false;
        }
    }
}
