package org.eeoutbox.relay.consumer;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.eeoutbox.internal.consumer.Dispatched;

/**
 * Stands in for a method's {@code @Incoming}, and turns into {@link Dispatched} once the outbox takes the method over.
 *
 * <p>CDI lets an extension remove an annotation only while that one class is being discovered. Whether a channel is the
 * outbox's is known only after all classes, and Reactive Messaging looks for its methods later still. Weld asks an
 * annotation for its type at every lookup; {@link ConsumerBeans#add} verifies that the switch has worked.
 */
final class IncomingSwitch implements InvocationHandler {

    private final Annotation incoming;
    private volatile boolean dispatched;

    IncomingSwitch(Annotation incoming) {
        this.incoming = incoming;
    }

    Annotation annotation() {
        Class<?>[] types = {incoming.annotationType(), Dispatched.class};
        return (Annotation) Proxy.newProxyInstance(IncomingSwitch.class.getClassLoader(), types, this);
    }

    void takeOver() {
        dispatched = true;
    }

    /**
     * Implements the annotation proxy. It is equal only to itself, because Weld shares equal sets of annotations
     * between methods.
     */
    @Override
    @SuppressWarnings("ReferenceEquality") // The proxy's own equals.
    public Object invoke(Object proxy, Method method, Object[] arguments) throws ReflectiveOperationException {
        return switch (method.getName()) {
            case "annotationType" -> dispatched ? Dispatched.class : incoming.annotationType();
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> method.invoke(incoming, arguments);
        };
    }
}
