package org.eeoutbox.jpa.inbox.transport;

import static org.eeoutbox.internal.reflect.Reflection.tryCall;

import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/** Reads the properties of a JMS message, or of SmallRye's metadata of one. */
final class JmsReader implements HeaderReader {

    @Override
    public boolean reads(Class<?> type) {
        return Reflection.publicMethod(type, "getStringProperty", String.class).isPresent();
    }

    @Override
    public @Nullable Object header(Object carrier, String name) {
        return tryCall(carrier, "getStringProperty", name);
    }

    @Override
    public Iterable<?> names(Object carrier) {
        return tryCall(carrier, "getPropertyNames") instanceof Enumeration<?> names
                ? Collections.list(names)
                : List.of();
    }

    @Override
    public List<Connector> connectors() {
        String api = "io.smallrye.reactive.messaging.jms.";
        return List.of(
                new Connector("smallrye-jms", List.of(), List.of(api + "JmsProperties", api + "JmsMessageMetadata")));
    }
}
