package org.eeoutbox.relay.delivery;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.spi.EventClasses;
import org.jspecify.annotations.Nullable;

/** Recognises the failures of a consumer that are the database's fault and not the event's. */
final class Outages {

    /** Connection errors, insufficient resources, a server that stops or starts, and a read-only standby. */
    private static final Pattern SQL_STATES = Pattern.compile("08...|53...|57P0.|25006");

    private static final int MAX_CAUSES = 20;

    private Outages() {}

    static boolean caused(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .map(RedactedException::original)
                .anyMatch(Outages::isOutage);
    }

    private static boolean isOutage(Throwable cause) {
        return cause instanceof OutboxStoreException
                || cause instanceof SQLTransientConnectionException
                || cause instanceof SQLNonTransientConnectionException
                || cause instanceof SQLRecoverableException
                || (cause instanceof SQLException sql
                        && (SQL_STATES
                                        .matcher(String.valueOf(sql.getSQLState()))
                                        .matches()
                                || isOfPool(sql.getCause())));
    }

    /** The pools of Payara and WildFly wrap a {@code ResourceException}, a class that other servers may lack. */
    private static boolean isOfPool(@Nullable Throwable cause) {
        return cause != null
                && EventClasses.hierarchy(cause.getClass()).stream()
                        .anyMatch(type -> type.getName().equals("jakarta.resource.ResourceException"));
    }
}
