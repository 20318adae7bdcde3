package org.eeoutbox.jpa.inbox.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.payload.HeapLimit;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/** Presents the headers of a message from a third-party connector as event metadata. */
public final class TransportMetadata implements BrokerRecord {

    private final List<?> carriers;
    private final Function<String, @Nullable Object> attributes;

    /** Lists the names of the CloudEvents attributes, possibly including some without a value. */
    private final Supplier<Stream<String>> names;

    /** Caches {@link #details()}; null until the first use. */
    private volatile @Nullable Map<String, String> details;

    private TransportMetadata(
            List<?> carriers, Function<String, @Nullable Object> attributes, Supplier<Stream<String>> names) {
        this.names = names;
        this.carriers = carriers;
        this.attributes = attributes;
    }

    /**
     * Builds an event from a message's metadata objects and payload. All attributes come from one object and have one
     * prefix, so that no other header can override them.
     */
    public static Envelope envelope(List<?> carriers, Optional<StructuredEvent> structured, @Nullable Object payload) {
        if (structured.isPresent()) {
            return new Envelope(
                    withAttributes(carriers, structured.get().attributes()),
                    structured.get().data(byte[].class));
        }
        for (Object carrier : carriers) {
            if (carrier instanceof EventMetadata metadata) {
                return new Envelope(metadata, bytes(payload));
            }
            HeaderReader reader = EventAttributes.reader(carrier.getClass());
            Optional<String> prefix = EventAttributes.prefix(carrier);
            if (prefix.isPresent()) {
                TransportMetadata metadata = new TransportMetadata(
                        carriers,
                        name -> {
                            Object value = reader.header(carrier, prefix.get() + name);
                            return value == null && name.equals("datacontenttype")
                                    ? reader.contentType(carrier)
                                    : value;
                        },
                        () -> reader.headers(carrier).keySet().stream()
                                .filter(name -> name.startsWith(prefix.get()))
                                .map(name -> name.substring(prefix.get().length())));
                Object body = reader.body(carrier);
                return new Envelope(metadata, body == null ? bytes(payload) : body);
            }
        }
        return new Envelope(new TransportMetadata(carriers, name -> null, Stream::empty), bytes(payload));
    }

    /**
     * Wraps a structured-mode event that cannot be parsed. The whole body is kept so that it can be parked, under its
     * aggregate if the headers name one. The result has no id, so {@link #unwrap} fails its delivery until it has been
     * repaired.
     */
    static Envelope unreadable(List<?> carriers, @Nullable Object payload) {
        Envelope whole = envelope(carriers, Optional.empty(), payload);
        Map<String, String> attributes = new TreeMap<>(whole.metadata().attributes());
        attributes.remove("id");
        carriers.stream()
                .flatMap(carrier -> EventAttributes.transport(carrier.getClass())
                        .map(reader -> EventAttributes.text(reader.contentType(carrier)))
                        .stream())
                .findFirst()
                .ifPresent(type -> attributes.put("datacontenttype", type));
        return new Envelope(withAttributes(carriers, attributes), whole.payload());
    }

    private static EventMetadata withAttributes(List<?> carriers, Map<String, String> attributes) {
        for (Object carrier : carriers) {
            if (carrier instanceof EventMetadata metadata) {
                return RecordMetadata.withAttributes(metadata, attributes);
            }
        }
        return new TransportMetadata(carriers, attributes::get, () -> attributes.keySet().stream());
    }

    /**
     * Parses a structured-mode event that was unreadable when it arrived. Earlier releases also parked readable ones whole,
     * if they repeated their id as a header.
     */
    public static Envelope unwrap(Envelope event) {
        EventMetadata metadata = event.metadata();
        Object body = event.payload();
        if (body == null || !StructuredEvent.isContentType(contentType(metadata))) {
            return event;
        }
        if (body instanceof byte[] bytes) {
            HeapLimit.PARSE.check(bytes); // withId would take it for a payload that is no envelope.
        }
        Optional<String> id = metadata.attribute("id");
        return (id.isPresent() ? StructuredEvent.withId(body, id.get()) : Optional.of(new StructuredEvent(body)))
                .map(structured -> new Envelope(
                        RecordMetadata.withAttributes(metadata, structured.attributes()),
                        structured.data(byte[].class)))
                .orElse(event);
    }

    public static @Nullable String contentType(EventMetadata event) {
        return event.header("content-type")
                .or(() -> event.attribute("datacontenttype"))
                .orElse(null);
    }

    public static @Nullable Object bytes(@Nullable Object payload) {
        if (payload == null) {
            return null;
        }
        if (payload instanceof String
                || payload instanceof JsonValue
                || payload.getClass().getName().startsWith("io.vertx.core.json.")) {
            return payload.toString().getBytes(UTF_8);
        }
        return Reflection.is(payload.getClass(), "io.vertx.core.buffer.Buffer")
                ? Reflection.tryCall(payload, "getBytes")
                : payload;
    }

    @Override
    public Optional<String> attribute(String name) {
        return Optional.ofNullable(EventAttributes.text(attributes.apply(name)));
    }

    @Override
    public Optional<String> header(String name) {
        return carriers.stream()
                .flatMap(carrier -> Stream.ofNullable(EventAttributes.text(
                        EventAttributes.reader(carrier.getClass()).header(carrier, name))))
                .findFirst();
    }

    @Override
    public Map<String, String> attributes() {
        Map<String, String> all = new TreeMap<>(BrokerRecord.super.attributes());
        names.get().forEach(name -> attribute(name).ifPresent(value -> all.put(name, value)));
        return all;
    }

    @Override
    public Map<String, String> headers() {
        Map<String, String> all = new TreeMap<>();
        carriers.forEach(carrier ->
                EventAttributes.reader(carrier.getClass()).headers(carrier).forEach(all::putIfAbsent));
        return all;
    }

    @Override
    public Map<String, String> details() {
        Map<String, String> known = details;
        if (known == null) {
            known = carriers.stream()
                    .flatMap(carrier -> EventAttributes.KAFKA.record(carrier).stream())
                    .findFirst()
                    .map(record -> record.metadata().details())
                    .orElse(Map.of());
            details = known;
        }
        return known;
    }
}
