package org.eeoutbox.jpa.server;

import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Field;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.reflect.Reflection;
import org.eeoutbox.jpa.server.liberty.LibertyTransaction;
import org.eeoutbox.jpa.server.payara.PayaraTransaction;
import org.eeoutbox.jpa.server.wildfly.NarayanaTransaction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the drivers' connections that take part in the thread's transaction. JTA cannot list them, and asking a data source
 * would enlist it, which fails beside another non-XA one. So this reads the servers' private state. Thread-safe.
 */
public final class EnlistedConnections {

    private EnlistedConnections() {}

    /**
     * Lists the connections, which still belong to their pools and must not be closed.
     *
     * @throws ReflectiveOperationException if the server is unknown, or has changed
     */
    public static List<Connection> of(TransactionSynchronizationRegistry registry) throws ReflectiveOperationException {
        List<Connection> connections = new ArrayList<>();
        try {
            for (Object managed : managedConnections(registry)) {
                if (driverConnection(managed) instanceof Connection connection) {
                    connections.add(connection);
                }
            }
        } catch (RuntimeException | LinkageError e) {
            throw new ReflectiveOperationException(e);
        }
        return connections;
    }

    private static List<Object> managedConnections(TransactionSynchronizationRegistry registry)
            throws ReflectiveOperationException {
        Object key = registry.getTransactionKey();
        if (key.getClass().getName().startsWith("com.sun.enterprise.")) {
            return PayaraTransaction.managedConnections(key);
        }
        if (key.getClass().getName().startsWith("com.arjuna.")) {
            return NarayanaTransaction.managedConnections(key);
        }
        if (registry.getClass().getName().startsWith("com.ibm.")) {
            return LibertyTransaction.managedConnections(registry);
        }
        throw new ClassNotFoundException(
                "Unknown transaction manager: " + registry.getClass().getName());
    }

    /** Returns null for a managed connection of another resource adapter, such as that of JMS. */
    private static @Nullable Object driverConnection(Object managed) throws IllegalAccessException {
        for (Field field : Reflection.fields(managed.getClass())) {
            if (field.getType() == Connection.class) {
                return field.get(managed);
            }
        }
        return null;
    }
}
