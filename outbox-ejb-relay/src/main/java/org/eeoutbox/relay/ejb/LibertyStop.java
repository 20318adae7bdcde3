package org.eeoutbox.relay.ejb;

import static org.eeoutbox.internal.reflect.Reflection.call;
import static org.eeoutbox.internal.reflect.Reflection.get;
import static org.eeoutbox.internal.reflect.Reflection.load;

import java.util.Hashtable;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The {@link EarlyStop} of Open Liberty. Its EJB container destroys singletons in an {@code ApplicationStateListener}, and a listener
 * with a higher ranking is called before that.
 */
@NullMarked
final class LibertyStop {
    private LibertyStop() {}

    @SuppressWarnings("JdkObsolete") // OSGi takes a Dictionary.
    static EarlyStop.Registration register(Object timers, Runnable stop) throws ReflectiveOperationException {
        Object accessor = load("com.ibm.ws.threadContext.ComponentMetaDataAccessorImpl", timers)
                .getMethod("getComponentMetaDataAccessor")
                .invoke(null);
        Object module = get(get(accessor, "getComponentMetaData"), "getModuleMetaData");
        Object application = get(module, "getApplicationMetaData");
        Class<?> type = load("com.ibm.ws.container.service.state.ApplicationStateListener", timers);
        Object listener = EarlyStop.listener(type, "applicationStopping", (proxy, method, arguments) -> {
            if (application.equals(call(arguments[0], "getMetaData"))) {
                stop.run();
            }
            return null;
        });

        Object bundle = load("org.osgi.framework.FrameworkUtil", timers)
                .getMethod("getBundle", Class.class)
                .invoke(null, timers.getClass());
        Object properties = new Hashtable<>(Map.of("service.ranking", 1_000_000));
        Object service = get(get(bundle, "getBundleContext"), "registerService", type.getName(), listener, properties);
        return () -> call(service, "unregister");
    }
}
