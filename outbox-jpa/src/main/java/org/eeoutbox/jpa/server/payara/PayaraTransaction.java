package org.eeoutbox.jpa.server.payara;

import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.reflect.Reflection;

/** Reads the private state of a transaction of Payara or GlassFish. */
public final class PayaraTransaction {

    private PayaraTransaction() {}

    /** Lists the managed connections that the transaction has enlisted. */
    public static List<Object> managedConnections(Object transaction) throws ReflectiveOperationException {
        List<Object> managed = new ArrayList<>();
        for (Object handles : Reflection.elements(Reflection.read(transaction, "resourceTable"))) {
            for (Object handle : Reflection.elements(handles)) {
                managed.add(Reflection.get(handle, "getResource"));
            }
        }
        return managed;
    }
}
