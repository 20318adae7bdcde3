package org.eeoutbox.jpa.inbox.transport;

import static org.eeoutbox.internal.reflect.Reflection.is;
import static org.eeoutbox.internal.reflect.Reflection.tryCall;

import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.jspecify.annotations.Nullable;

/** Reads the application properties in SmallRye's metadata of an AMQP 1.0 message. */
final class AmqpReader implements HeaderReader {

    private static final String METADATA = "io.smallrye.reactive.messaging.amqp.IncomingAmqpMetadata";

    @Override
    public boolean reads(Class<?> type) {
        return is(type, METADATA);
    }

    @Override
    public @Nullable Object header(Object carrier, String name) {
        return tryCall(tryCall(carrier, "getProperties"), "getValue", name);
    }

    @Override
    public Iterable<?> names(Object carrier) {
        return tryCall(tryCall(carrier, "getProperties"), "fieldNames") instanceof Iterable<?> names
                ? names
                : List.of();
    }

    @Override
    public List<String> prefixes() {
        return List.of("cloudEvents:", "cloudEvents_", "ce_", "ce-");
    }

    @Override
    public List<Connector> connectors() {
        return List.of(new Connector("smallrye-amqp", List.of(), List.of(METADATA, CloudEventReader.METADATA)));
    }

    @Override
    public @Nullable Object contentType(Object carrier) {
        return tryCall(carrier, "getContentType");
    }

    @Override
    public Optional<StructuredEvent> structured(Object carrier) {
        return StructuredEvent.in(
                EventAttributes.text(contentType(carrier)),
                () -> Optional.ofNullable(body(carrier))
                        .orElseGet(() -> tryCall(tryCall(carrier, "getMessage"), "bodyAsString")),
                name -> EventAttributes.prefix(carrier)
                        .map(prefix -> header(carrier, prefix + name))
                        .orElse(null));
    }

    /**
     * Returns the message's raw bytes, because the connector parses a JSON payload and rounds its decimals to doubles.
     */
    @Override
    public @Nullable Object body(Object carrier) {
        return tryCall(tryCall(tryCall(carrier, "getMessage"), "bodyAsBinary"), "getBytes");
    }
}
