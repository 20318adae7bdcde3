package org.eeoutbox.jpa.inbox;

import static org.eeoutbox.jpa.inbox.Reflection.call;
import static org.eeoutbox.jpa.inbox.Reflection.is;

import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the application properties in SmallRye's metadata of an AMQP 1.0 message. */
@NullMarked
final class AmqpReader implements HeaderReader {

    private static final String METADATA = "io.smallrye.reactive.messaging.amqp.IncomingAmqpMetadata";

    @Override
    public boolean reads(Class<?> type) {
        return is(type, METADATA);
    }

    @Override
    public @Nullable Object header(Object carrier, String name) {
        return call(call(carrier, "getProperties"), "getValue", name);
    }

    @Override
    public Iterable<?> names(Object carrier) {
        return call(call(carrier, "getProperties"), "fieldNames") instanceof Iterable<?> names ? names : List.of();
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
        return call(carrier, "getContentType");
    }

    @Override
    public Optional<StructuredEvent> structured(Object carrier) {
        return StructuredEvent.in(
                Headers.text(contentType(carrier)),
                () -> Optional.ofNullable(body(carrier))
                        .orElseGet(() -> call(call(carrier, "getMessage"), "bodyAsString")),
                name -> Headers.prefix(carrier)
                        .map(prefix -> header(carrier, prefix + name))
                        .orElse(null));
    }

    /** The connector parses JSON, and rounds its decimals to doubles. */
    @Override
    public @Nullable Object body(Object carrier) {
        return call(call(call(carrier, "getMessage"), "bodyAsBinary"), "getBytes");
    }
}
