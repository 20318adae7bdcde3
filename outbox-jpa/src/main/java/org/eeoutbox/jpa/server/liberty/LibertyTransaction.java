package org.eeoutbox.jpa.server.liberty;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.eeoutbox.internal.reflect.Reflection;

/** Reads the private state of a transaction of Open Liberty. */
public final class LibertyTransaction {

    private LibertyTransaction() {}

    /** Lists the managed connections that the registry's current transaction has enlisted. */
    public static List<Object> managedConnections(Object registry) throws ReflectiveOperationException {
        Object resources = Reflection.read(Reflection.get(registry, "getTransaction"), "_resources");
        if (resources == null) {
            return List.of();
        }
        List<Object> managed = new ArrayList<>();
        for (Object each : Reflection.elements(Reflection.read(resources, "_resourceObjects"))) {
            Object resource = Reflection.get(each, "XAResource");
            if (Reflection.is(resource.getClass(), "com.ibm.ws.j2c.TranWrapper")) {
                managed.add(Reflection.get(
                        Reflection.get(resource, "getMcWrapper"), "getManagedConnectionWithoutStateCheck"));
            }
        }
        return Collections.unmodifiableList(managed);
    }
}
