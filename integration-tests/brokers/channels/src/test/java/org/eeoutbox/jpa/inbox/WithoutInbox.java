package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.inject.Produces;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.payload.ValueShape;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;

/** Lets typed consumers run without a database: it reads messages as the inbox does, and does nothing else. */
public class WithoutInbox {
    @Produces
    ConsumerSupport support() {
        ClassLoader loader = getClass().getClassLoader();
        return (ConsumerSupport) Proxy.newProxyInstance(
                loader, new Class<?>[] {ConsumerSupport.class}, (self, method, arguments) -> switch (method.getName()) {
                    case "read" -> IncomingMessage.of(arguments[0]).envelope(loader);
                    case "unwrap" -> arguments[0];
                    case "isDatabaseAvailable" -> true;
                    case "holdConnection" -> InvocationHandler.invokeDefault(self, method, arguments);
                    case "fromJson" ->
                        JsonbPayloadSerializer.reader()
                                .read(new String((byte[]) arguments[0], UTF_8), (Type) arguments[1]);
                    case "readProblems" ->
                        JsonbPayloadSerializer.reader()
                                .readProblems((Type) arguments[0], (boolean) arguments[1], (Config) arguments[2]);
                    case "shapeOf" -> ValueShape.ANY;
                    case "hashCode" -> System.identityHashCode(self);
                    default -> method.getReturnType() == boolean.class ? false : null;
                });
    }
}
