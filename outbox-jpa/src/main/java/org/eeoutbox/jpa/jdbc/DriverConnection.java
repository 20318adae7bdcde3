package org.eeoutbox.jpa.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the connection on which a read timeout can be changed without side effects. If Open Liberty's wrapper sees the change,
 * the pool later resets all properties, which takes round trips and cuts PostgreSQL's {@code search_path} down to one schema.
 */
@NullMarked
final class DriverConnection {

    private DriverConnection() {}

    /**
     * Returns the driver's connection behind a pooled one. Empty if the pool is Open Liberty's, and its private field
     * is not found.
     */
    static Optional<Connection> of(Connection pooled) {
        Connection unwrapped = unwrap(pooled);
        if (!unwrapped.getClass().getName().startsWith("com.ibm.ws.rsadapter.")) {
            return Optional.of(unwrapped);
        }
        try {
            return Optional.ofNullable((Connection) Reflection.read(unwrapped, "connImpl"));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    private static Connection unwrap(Connection pooled) {
        try {
            return pooled.unwrap(Connection.class);
        } catch (SQLException hidden) {
            return pooled;
        }
    }
}
