package org.eeoutbox.relay.delivery;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.kafka.RegistryUnavailableException;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.spi.EventClasses;
import org.jspecify.annotations.Nullable;

/** Classifies a consumer's failure by its causes. */
final class Blame {

    /** Connection errors, insufficient resources, a server that stops or starts, and a read-only standby. */
    private static final Pattern SQL_STATES = Pattern.compile("08...|53...|57P0.|25006");

    private static final Set<Integer> DISK_FULL_CODES = Set.of(1021, 1114);

    private static final Set<Integer> READ_ONLY_CODES = Set.of(1290, 1836);

    /** Temporary space is free again after the rollback, so the event's own statement may have used it up. */
    private static final Pattern TEMPORARY = Pattern.compile("pgsql_tmp|temporary file|#sql");

    private Blame() {}

    /** Whether the outbox's own data source or the schema registry has failed, or a disk is full. That costs no attempt. */
    static boolean isExcused(Throwable failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof OutboxStoreException
                        || cause instanceof RegistryUnavailableException
                        || isDiskFull(cause));
    }

    /** Also a serialization failure, which MariaDB and MySQL do not tell apart. */
    static boolean isDeadlock(Throwable failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof SQLException sql
                        && ("40P01".equals(sql.getSQLState()) || "40001".equals(sql.getSQLState())));
    }

    /** A database with a full disk still answers the probe. MariaDB and MySQL have only error codes for it. */
    private static boolean isDiskFull(Throwable cause) {
        return cause instanceof SQLException sql
                && ("53100".equals(sql.getSQLState())
                        || ("HY000".equals(sql.getSQLState()) && DISK_FULL_CODES.contains(sql.getErrorCode())))
                && !TEMPORARY.matcher(String.valueOf(sql.getMessage())).find();
    }

    /** Whether some database was unavailable, not necessarily ours, and the consumer has not said when to call again. */
    static boolean isConnectionFailure(Throwable failure) {
        return causes(failure)
                .takeWhile(cause -> !(cause instanceof RetryAfterException))
                .anyMatch(cause -> cause instanceof SQLTransientConnectionException
                        || cause instanceof SQLNonTransientConnectionException
                        || cause instanceof SQLRecoverableException
                        || (cause instanceof SQLException sql
                                && (SQL_STATES
                                                .matcher(String.valueOf(sql.getSQLState()))
                                                .matches()
                                        || isReadOnly(sql)
                                        || isOfPool(sql.getCause()))));
    }

    /** MariaDB and MySQL have only error codes for it. */
    private static boolean isReadOnly(SQLException sql) {
        return "HY000".equals(sql.getSQLState()) && READ_ONLY_CODES.contains(sql.getErrorCode());
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Causes.of(failure).map(RedactedException::original);
    }

    /** The pools of Payara and WildFly wrap a {@code ResourceException}, a class that other servers may lack. */
    private static boolean isOfPool(@Nullable Throwable cause) {
        return cause != null
                && EventClasses.hierarchy(cause.getClass()).stream()
                        .anyMatch(type -> type.getName().equals("jakarta.resource.ResourceException"));
    }
}
