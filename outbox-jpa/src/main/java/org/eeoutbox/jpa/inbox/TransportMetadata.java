package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.Envelope;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A view of a message's headers, through the readers of its transport. */
@NullMarked
final class TransportMetadata implements EventMetadata {

    private final List<?> carriers;
    private final Function<String, @Nullable Object> attributes;

    private TransportMetadata(List<?> carriers, Function<String, @Nullable Object> attributes) {
        this.carriers = carriers;
        this.attributes = attributes;
    }

    /** All attributes come from one carrier and have one prefix, so that no other header can override them. */
    static Envelope envelope(List<?> carriers, Optional<StructuredEvent> structured, @Nullable Object payload) {
        if (structured.isPresent()) {
            return new Envelope(
                    new TransportMetadata(carriers, structured.get().attributes()::get),
                    structured.get().data(byte[].class));
        }
        for (Object carrier : carriers) {
            if (carrier instanceof EventMetadata metadata) {
                return new Envelope(metadata, bytes(payload));
            }
            HeaderReader reader = Headers.reader(carrier.getClass());
            Optional<String> prefix = Headers.prefix(carrier);
            if (prefix.isPresent()) {
                TransportMetadata metadata = new TransportMetadata(carriers, name -> {
                    Object value = reader.header(carrier, prefix.get() + name);
                    return value == null && name.equals("datacontenttype") ? reader.contentType(carrier) : value;
                });
                Object body = reader.body(carrier);
                return new Envelope(metadata, body == null ? bytes(payload) : body);
            }
        }
        return new Envelope(new TransportMetadata(carriers, name -> null), bytes(payload));
    }

    private static @Nullable Object bytes(@Nullable Object payload) {
        if (payload == null) {
            return null;
        }
        if (payload instanceof String
                || payload instanceof JsonValue
                || payload.getClass().getName().startsWith("io.vertx.core.json.")) {
            return payload.toString().getBytes(UTF_8);
        }
        return Reflection.is(payload.getClass(), "io.vertx.core.buffer.Buffer")
                ? Reflection.call(payload, "getBytes")
                : payload;
    }

    @Override
    public Optional<String> attribute(String name) {
        return Optional.ofNullable(Headers.text(attributes.apply(name)));
    }

    @Override
    public Optional<String> header(String name) {
        return carriers.stream()
                .flatMap(carrier -> Stream.ofNullable(
                        Headers.text(Headers.reader(carrier.getClass()).header(carrier, name))))
                .findFirst();
    }
}
