package org.eeoutbox.jpa.server.wildfly;

import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/** Reads the private state of a transaction of Narayana, which is WildFly's transaction manager. */
public final class NarayanaTransaction {

    private NarayanaTransaction() {}

    /** Lists the managed connections that the pools, IronJacamar and Agroal, keep among the transaction's resources. */
    public static List<Object> managedConnections(Object id) throws ReflectiveOperationException {
        Object transaction = find("arjunacore", id);
        if (transaction == null) {
            transaction = find("jts", id);
        }
        if (transaction == null) {
            throw new ReflectiveOperationException("Narayana has no transaction " + id);
        }
        List<Object> managed = new ArrayList<>();
        for (Object resource : Reflection.elements(Reflection.read(transaction, "_txLocalResources"))) {
            if (Reflection.is(
                    resource.getClass(), "org.jboss.jca.core.api.connectionmanager.listener.ConnectionListener")) {
                managed.add(Reflection.get(resource, "getManagedConnection"));
            } else if (Reflection.is(resource.getClass(), "io.agroal.pool.ConnectionHandler")) {
                managed.add(resource);
            }
        }
        return managed;
    }

    private static @Nullable Object find(String mode, Object id) throws ReflectiveOperationException {
        String name = "com.arjuna.ats.internal.jta.transaction." + mode + ".TransactionImple";
        return Reflection.publicMethod(Reflection.load(name, id), "getTransaction", id.getClass())
                .orElseThrow(() -> new NoSuchMethodException(name + ".getTransaction"))
                .invoke(null, id);
    }
}
