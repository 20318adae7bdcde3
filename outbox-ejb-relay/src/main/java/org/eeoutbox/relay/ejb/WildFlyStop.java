package org.eeoutbox.relay.ejb;

import static org.eeoutbox.internal.reflect.Reflection.call;
import static org.eeoutbox.internal.reflect.Reflection.get;
import static org.eeoutbox.internal.reflect.Reflection.load;

import org.jspecify.annotations.NullMarked;

/**
 * The {@link EarlyStop} of WildFly, which stops a service before those that it requires. This one requires the service that marks the
 * deployment as complete, and through it the components and web contexts of all modules.
 */
@NullMarked
final class WildFlyStop {
    private WildFlyStop() {}

    static EarlyStop.Registration register(Object timers, Runnable stop) throws ReflectiveOperationException {
        Object ejb = get(get(timers, "getInvoker"), "getComponent");
        Object ejbName = get(ejb, "getCreateServiceName");
        Object container = load("org.jboss.as.server.CurrentServiceContainer", ejb)
                .getMethod("getServiceContainer")
                .invoke(null);
        Object unit = unitOf(ejbName, ejb);
        Object deployment = get(container, "getService", unit);
        Object completion = load("org.jboss.as.server.deployment.DeploymentCompleteServiceProcessor", ejb)
                .getMethod("serviceName", unit.getClass())
                .invoke(null, unit);
        Class<?> modes = load("org.jboss.msc.service.ServiceController$Mode", ejb);
        Object removed = modes.getField("REMOVE").get(null);
        Object service = EarlyStop.listener(load("org.jboss.msc.Service", ejb), "stop", (proxy, method, arguments) -> {
            if (isEnding(container, deployment)) {
                stop.run();
            }
            return null;
        });

        Object builder = get(container, "addService", get(ejbName, "append", (Object) new String[] {"outbox-stop"}));
        call(builder, "requires", completion);
        call(builder, "setInstance", service);
        // An active service would demand that the deployment stays up.
        call(builder, "setInitialMode", modes.getField("PASSIVE").get(null));
        Object controller = get(builder, "install");
        return () -> call(controller, "setMode", removed);
    }

    /**
     * The service also stops with a single component, such as a message-driven bean whose broker fails over. Nothing would start the node
     * again then. An undeployment switches off the deployment's own service, and a reload switches off one of its ancestors.
     */
    private static boolean isEnding(Object container, Object deployment) throws ReflectiveOperationException {
        for (Object service = deployment; service != null; service = call(service, "getParent")) {
            String mode = get(service, "getMode").toString();
            if (mode.equals("REMOVE") || mode.equals("NEVER")) {
                return true;
            }
        }
        return (Boolean) get(container, "isShutdown");
    }

    /** An EJB's service name begins with {@code jboss.deployment.unit."shop.war"} or {@code jboss.deployment.subunit."shop.ear"}. */
    private static Object unitOf(Object ejbName, Object ejb) throws ReflectiveOperationException {
        String archive = ((String[]) get(ejbName, "toArray"))[3];
        return load("org.jboss.as.server.deployment.Services", ejb)
                .getMethod("deploymentUnitName", String.class)
                .invoke(null, archive);
    }
}
