package org.eeoutbox.relay.ejb;

import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationHandler;
import org.eeoutbox.internal.host.ApplicationServer;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.reflect.Reflection;
import org.eeoutbox.relay.RelayLog;
import org.jspecify.annotations.NullMarked;

/**
 * Has the server stop the node before any EJB, servlet or listener of the application. A consumer that calls a stopped EJB and catches
 * the exception would commit without its effect.
 *
 * <p>No standard callback comes early enough. Open Liberty destroys singletons before it notifies a WAR's listeners and observers,
 * WildFly stops an EAR's modules in parallel, and an EAR need not have a WAR. So each server's own API is called by name.
 */
@NullMarked
final class EarlyStop {
    /** A listener in the server, which keeps the application's classes until it is removed. */
    interface Registration {
        void remove() throws ReflectiveOperationException;
    }

    private Registration registration = () -> {};

    /**
     * Call it while the relay's EJB starts. Does nothing on an unknown server.
     *
     * @param timers that EJB's timer service, whose class can load the server's other classes
     */
    void register(Object timers, Runnable stop) {
        try {
            if (ApplicationServer.GLASSFISH_OR_PAYARA.isCurrent()) {
                registration = PayaraStop.register(stop);
            } else if (ApplicationServer.WILDFLY.isCurrent()) {
                registration = WildFlyStop.register(timers, stop);
            } else if (ApplicationServer.LIBERTY.isCurrent()) {
                registration = LibertyStop.register(timers, stop);
            }
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            RelayLog.NO_EARLY_STOP.log(e, e.toString());
        }
    }

    void remove() {
        try {
            registration.remove();
        } catch (ReflectiveOperationException e) {
            Log.named("org.eeoutbox.relay")
                    .log(Level.DEBUG, "The server may keep the class loader of the application.", e);
        }
    }

    /** Implements an interface of the server. The handler gets the calls of the named method, and the other methods do nothing. */
    @SuppressWarnings("ReferenceEquality") // The proxy's own equals.
    static Object listener(Class<?> type, String name, InvocationHandler handler) {
        return Reflection.implement(type, (proxy, method, arguments) -> switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> EarlyStop.class.getName();
            default -> method.getName().equals(name) ? handler.invoke(proxy, method, arguments) : null;
        });
    }
}
