package org.eeoutbox.relay.ejb;

import static org.eeoutbox.internal.reflect.Reflection.call;
import static org.eeoutbox.internal.reflect.Reflection.get;
import static org.eeoutbox.internal.reflect.Reflection.load;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The {@link EarlyStop} of Payara and GlassFish. They treat the application itself as a module without components, stop that one first,
 * and wait for the listeners of its {@code MODULE_STOPPED} event. {@code UNDEPLOYMENT_START} is asynchronous, and a shutdown lacks it.
 */
@NullMarked
final class PayaraStop {
    private PayaraStop() {}

    static EarlyStop.Registration register(Runnable stop) throws ReflectiveOperationException {
        Object events = Class.forName("org.glassfish.internal.api.Globals")
                .getMethod("get", Class.class)
                .invoke(null, Class.forName("org.glassfish.api.event.Events"));
        Object stopped = load("org.glassfish.internal.deployment.Deployment", events)
                .getField("MODULE_STOPPED")
                .get(null);
        Class<?> application = load("org.glassfish.internal.data.ApplicationInfo", events);
        Method loaderOf = application.getMethod("getAppClassLoader");
        // An EAR's class loader is the parent of its WARs' loaders.
        List<ClassLoader> ownLoaders = Stream.iterate(
                        Thread.currentThread().getContextClassLoader(), Objects::nonNull, ClassLoader::getParent)
                .toList();

        Class<?> type = load("org.glassfish.api.event.EventListener", events);
        Object listener = EarlyStop.listener(type, "event", (proxy, method, arguments) -> {
            if (stopped.equals(get(arguments[0], "type"))) {
                Object module = get(arguments[0], "hook");
                if (application.isInstance(module)
                        && loaderOf.invoke(module) instanceof ClassLoader loader
                        && ownLoaders.contains(loader)) {
                    stop.run();
                }
            }
            return null;
        });
        call(events, "register", listener);
        return () -> call(events, "unregister", listener);
    }
}
