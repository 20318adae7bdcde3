package org.eeoutbox.relay.smallrye;

import java.lang.annotation.Annotation;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.spi.broker.KnownAttributes;

/** Reads the attributes that one of SmallRye's connectors declares with {@code @ConnectorAttribute}. */
public final class DeclaredAttributes {

    private static final String CONTAINER = "io.smallrye.reactive.messaging.annotations.ConnectorAttributes";

    private DeclaredAttributes() {}

    /**
     * Reads a connector's declared attributes. Empty if the server hides the connector's class from the application.
     */
    public static Optional<KnownAttributes> of(String connectorClass) {
        try {
            Class<?> connector = Class.forName(connectorClass, false, ApplicationLoader.of(DeclaredAttributes.class));
            for (Annotation annotation : connector.getAnnotations()) {
                if (annotation.annotationType().getName().equals(CONTAINER)) {
                    return Optional.of(of((Annotation[]) member(annotation, "value")));
                }
            }
            return Optional.empty();
        } catch (ReflectiveOperationException | LinkageError e) {
            return Optional.empty();
        }
    }

    private static KnownAttributes of(Annotation[] attributes) throws ReflectiveOperationException {
        Set<String> outgoing = new HashSet<>();
        Set<String> incoming = new HashSet<>();
        for (Annotation attribute : attributes) {
            String name = member(attribute, "name").toString();
            String direction = member(attribute, "direction").toString();
            if (direction.contains("OUTGOING")) {
                outgoing.add(name);
            }
            if (direction.contains("INCOMING")) {
                incoming.add(name);
            }
        }
        return new KnownAttributes(outgoing, incoming, true);
    }

    private static Object member(Annotation annotation, String name) throws ReflectiveOperationException {
        return annotation.annotationType().getMethod(name).invoke(annotation);
    }
}
