package org.eeoutbox.jpa.provider;

import java.util.Set;
import org.eeoutbox.internal.reflect.Reflection;

/** Implements a provider's listener interface, whose methods all return nothing. */
final class SessionListener {

    private SessionListener() {}

    /** The named methods run the action, and the others do nothing. */
    static Object of(Class<?> type, Set<String> methods, Runnable action) {
        Object identity = new Object();
        return Reflection.implement(type, (self, method, arguments) -> {
            if (methods.contains(method.getName())) {
                action.run();
            }
            return method.getDeclaringClass() == Object.class ? method.invoke(identity, arguments) : null;
        });
    }
}
