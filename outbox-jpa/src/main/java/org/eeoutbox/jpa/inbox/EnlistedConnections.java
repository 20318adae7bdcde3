package org.eeoutbox.jpa.inbox;

import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the drivers' connections that take part in the thread's transaction. JTA cannot list them, and asking a data source
 * would enlist it, which fails beside another non-XA one. So this reads the servers' private state. Thread-safe.
 */
@NullMarked
final class EnlistedConnections {

    private record Name(Class<?> type, String name) {}

    private static final Map<Name, Optional<Field>> FIELDS = new ConcurrentHashMap<>();
    private static final Map<Name, Optional<Method>> METHODS = new ConcurrentHashMap<>();
    private static final Map<Class<?>, Optional<Field>> CONNECTIONS = new ConcurrentHashMap<>();

    private EnlistedConnections() {}

    /**
     * The connections remain the pools'.
     *
     * @throws ReflectiveOperationException if the server is unknown, or has changed
     */
    static List<Connection> of(TransactionSynchronizationRegistry registry) throws ReflectiveOperationException {
        List<Connection> connections = new ArrayList<>();
        try {
            for (Object managed : managedConnections(registry)) {
                Field field = CONNECTIONS
                        .computeIfAbsent(managed.getClass(), EnlistedConnections::connectionField)
                        .orElse(null);
                if (field != null && field.get(managed) instanceof Connection connection) {
                    connections.add(connection);
                }
            }
        } catch (RuntimeException | LinkageError e) {
            throw new ReflectiveOperationException(e);
        }
        return connections;
    }

    /** Those of other resource adapters, such as JMS, have no JDBC connection. */
    private static List<Object> managedConnections(TransactionSynchronizationRegistry registry)
            throws ReflectiveOperationException {
        Object key = registry.getTransactionKey();
        if (key.getClass().getName().startsWith("com.sun.enterprise.")) {
            return ofPayara(key);
        }
        if (key.getClass().getName().startsWith("com.arjuna.")) {
            return ofNarayana(key);
        }
        if (registry.getClass().getName().startsWith("com.ibm.")) {
            return ofLiberty(registry);
        }
        throw new ClassNotFoundException(
                "Unknown transaction manager: " + registry.getClass().getName());
    }

    private static List<Object> ofPayara(Object transaction) throws ReflectiveOperationException {
        List<Object> managed = new ArrayList<>();
        for (Object handles : values(field(transaction, "resourceTable"))) {
            for (Object handle : values(handles)) {
                managed.add(call(handle, "getResource"));
            }
        }
        return managed;
    }

    /** WildFly's pools, IronJacamar and Agroal, keep their connection among the transaction's resources. */
    private static List<Object> ofNarayana(Object id) throws ReflectiveOperationException {
        Object transaction = narayanaTransaction("arjunacore", id);
        if (transaction == null) {
            transaction = narayanaTransaction("jts", id);
        }
        List<Object> managed = new ArrayList<>();
        for (Object resource : values(field(transaction, "_txLocalResources"))) {
            if (Reflection.is(
                    resource.getClass(), "org.jboss.jca.core.api.connectionmanager.listener.ConnectionListener")) {
                managed.add(call(resource, "getManagedConnection"));
            } else if (Reflection.is(resource.getClass(), "io.agroal.pool.ConnectionHandler")) {
                managed.add(resource);
            }
        }
        return managed;
    }

    private static @Nullable Object narayanaTransaction(String mode, Object id) throws ReflectiveOperationException {
        String name = "com.arjuna.ats.internal.jta.transaction." + mode + ".TransactionImple";
        return Reflection.method(
                        Class.forName(name, false, id.getClass().getClassLoader()), "getTransaction", id.getClass())
                .orElseThrow(() -> new NoSuchMethodException(name + ".getTransaction"))
                .invoke(null, id);
    }

    private static List<Object> ofLiberty(Object registry) throws ReflectiveOperationException {
        Object resources = field(call(registry, "getTransaction"), "_resources");
        List<Object> managed = new ArrayList<>();
        for (Object each : values(resources == null ? null : field(resources, "_resourceObjects"))) {
            Object resource = call(each, "XAResource");
            if (Reflection.is(resource.getClass(), "com.ibm.ws.j2c.TranWrapper")) {
                managed.add(call(call(resource, "getMcWrapper"), "getManagedConnectionWithoutStateCheck"));
            }
        }
        return managed;
    }

    private static List<Object> values(@Nullable Object container) {
        List<Object> values = new ArrayList<>();
        if (container != null) {
            values.addAll(container instanceof Map<?, ?> map ? map.values() : (Collection<?>) container);
            values.removeIf(each -> each == null);
        }
        return values;
    }

    private static @Nullable Object field(@Nullable Object target, String name) throws ReflectiveOperationException {
        if (target == null) {
            throw new NoSuchFieldException(name);
        }
        return FIELDS.computeIfAbsent(
                        new Name(target.getClass(), name),
                        key -> accessible(
                                fields(key.type()).filter(each -> each.getName().equals(name))))
                .orElseThrow(() -> new NoSuchFieldException(target.getClass().getName() + '.' + name))
                .get(target);
    }

    private static Object call(Object target, String name) throws ReflectiveOperationException {
        return METHODS.computeIfAbsent(
                        new Name(target.getClass(), name),
                        key -> accessible(superclasses(key.type())
                                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                                .filter(each -> each.getName().equals(name) && each.getParameterCount() == 0)))
                .orElseThrow(() -> new NoSuchMethodException(target.getClass().getName() + '.' + name))
                .invoke(target);
    }

    private static Optional<Field> connectionField(Class<?> managed) {
        return accessible(fields(managed).filter(each -> each.getType() == Connection.class));
    }

    private static <T extends AccessibleObject> Optional<T> accessible(Stream<T> members) {
        Optional<T> first = members.findFirst();
        first.ifPresent(member -> member.setAccessible(true));
        return first;
    }

    private static Stream<Field> fields(Class<?> type) {
        return superclasses(type).flatMap(each -> Arrays.stream(each.getDeclaredFields()));
    }

    private static Stream<Class<?>> superclasses(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != Object.class, Class::getSuperclass);
    }
}
