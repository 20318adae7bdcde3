package org.eeoutbox.jpa.dialect.innodb;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Optional;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.jspecify.annotations.NullMarked;

/**
 * The errors of MariaDB and MySQL whose SQLState or exception class says too little, or misleads. Other databases use the same
 * numbers, so a number counts only together with its SQLState.
 */
@NullMarked
final class InnoDbErrors {

    private static final int FIRST_SERVER_ERROR = 1000;
    private static final int RECORD_CHANGED = 1020;
    private static final int DISK_FULL = 1021;
    private static final int TABLE_FULL = 1114;
    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final int READ_ONLY_OPTION = 1290;
    private static final int READ_ONLY_MODE = 1836;

    private InnoDbErrors() {}

    static Optional<DatabaseError> classify(SQLException error) {
        String state = String.valueOf(error.getSQLState());
        int code = error.getErrorCode();
        if (state.equals("HY000")) {
            return general(code, String.valueOf(error.getMessage()));
        }
        // MySQL's driver gives a lock timeout the SQLState of a deadlock.
        boolean lockTimeout = state.equals("40001") && code == LOCK_WAIT_TIMEOUT;
        // MariaDB's driver uses this class for every SQLState that it does not know, such as that of a trigger's
        // SIGNAL.
        boolean fromStatement = error instanceof SQLTransientConnectionException
                && code >= FIRST_SERVER_ERROR
                && !state.startsWith("08")
                && !state.equals("25006");
        return lockTimeout || fromStatement ? Optional.of(DatabaseError.OTHER) : Optional.empty();
    }

    private static Optional<DatabaseError> general(int code, String message) {
        return switch (code) {
            case RECORD_CHANGED -> Optional.of(DatabaseError.CONFLICT);
            // A temporary table is gone after the rollback, so the statement may be at fault. Only its name shows that.
            case DISK_FULL, TABLE_FULL ->
                Optional.of(message.contains("#sql") ? DatabaseError.OTHER : DatabaseError.DISK_FULL);
            case READ_ONLY_OPTION, READ_ONLY_MODE -> Optional.of(DatabaseError.UNAVAILABLE);
            default -> Optional.empty();
        };
    }
}
