package org.eeoutbox.jpa.inbox.transport;

import static org.eeoutbox.internal.reflect.Reflection.is;
import static org.eeoutbox.internal.reflect.Reflection.tryCall;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.Nullable;

/** The objects of one delivery that may identify its event: a method's arguments, or the parts of a message. */
public final class Carriers {

    private final List<?> values;

    /** The body that belongs to an {@link EventMetadata} among the values, if it is still as the broker has sent it. */
    private final @Nullable Object body;

    public Carriers(Stream<?> candidates) {
        this(candidates, null);
    }

    public Carriers(Stream<?> candidates, @Nullable Object body) {
        this.values = candidates.filter(Objects::nonNull).toList();
        this.body = body;
    }

    /** Returns the delivery's structured-mode CloudEvent, if it has one. Throws if the body is unreadable. */
    private Optional<StructuredEvent> structured() {
        return values.stream().flatMap(value -> structured(value).stream()).findFirst();
    }

    private Optional<StructuredEvent> structured(Object carrier) {
        if (carrier instanceof EventMetadata event) {
            return StructuredEvent.in(
                    TransportMetadata.contentType(event),
                    () -> body,
                    name -> event.attribute(name).orElse(null));
        }
        return EventAttributes.transport(carrier.getClass()).flatMap(reader -> reader.structured(carrier));
    }

    /** Identifies the event. The transport's attributes come first, so that neither a body nor another header can override them. */
    public Optional<ReceivedEvent> event() {
        return structured()
                .flatMap(event -> ReceivedEvent.ofCloudEvent(event.attributes()::get))
                .or(() -> first(values.stream().filter(value -> EventAttributes.isAuthoritative(value.getClass()))))
                .or(() -> first(values.stream()));
    }

    /**
     * Reads the event's attributes and headers from the same objects as {@link #event}. A {@link ReceivedEvent}
     * contributes none.
     */
    public Optional<EventMetadata> metadata() {
        List<?> all = values.stream()
                .filter(value -> !(value instanceof ReceivedEvent) && EventAttributes.areIn(value.getClass()))
                .sorted(Comparator.comparingInt(Carriers::rank))
                .toList();
        List<?> authoritative = all.stream()
                .filter(value -> EventAttributes.isAuthoritative(value.getClass()))
                .toList();
        List<Envelope> candidates = Stream.of(authoritative, all)
                .filter(carriers -> !carriers.isEmpty())
                .map(carriers -> TransportMetadata.envelope(carriers, structured(), null))
                .toList();
        return candidates.stream()
                .filter(event -> event.metadata().attribute("id").isPresent())
                .findFirst()
                .or(() -> candidates.stream().findFirst())
                .map(Envelope::metadata);
    }

    /** Returns the event's metadata and payload for a typed consumer. The payload is never searched for headers. */
    public Envelope envelope(@Nullable Object payload) {
        List<?> carriers = values.stream()
                .filter(value -> !value.equals(payload) && EventAttributes.areIn(value.getClass()))
                .sorted(Comparator.comparingInt(Carriers::rank))
                .toList();
        try {
            return TransportMetadata.envelope(carriers, structured(), payload);
        } catch (OutboxMessageException unreadable) {
            return TransportMetadata.unreadable(carriers, payload);
        }
    }

    /** Returns a sort key by transport, because SmallRye lists a message's metadata in no defined order. */
    private static int rank(Object carrier) {
        return EventAttributes.transport(carrier.getClass())
                .map(EventAttributes.TRANSPORTS::indexOf)
                .orElse(Integer.MAX_VALUE);
    }

    private static Optional<ReceivedEvent> first(Stream<?> carriers) {
        return carriers.flatMap(carrier -> EventAttributes.read(carrier).stream())
                .findFirst();
    }

    /**
     * Converts the payload or Kafka record of a structured-mode CloudEvent to binary mode, in the type that the
     * consumer declares.
     */
    @Nullable
    public Object toBinary(@Nullable Object payload, Type declared) {
        Optional<StructuredEvent> structured = structured();
        if (structured.isEmpty()) {
            return payload;
        }
        Class<?> type = Types.raw(declared);
        // A consumer of SmallRye's CloudEventMetadata gets the payload as the connector parsed it, if the type matches.
        boolean fits = type.isInstance(payload) || (type != String.class && type != byte[].class);
        if (payload != null && is(payload.getClass(), KafkaReader.RECORD)) {
            Class<?> valueType = Types.raw(payloadType(declared));
            return hasParsedMetadata() && valueType.isInstance(tryCall(payload, "value"))
                    ? payload
                    : EventAttributes.KAFKA.toBinary(payload, structured.get(), valueType);
        }
        return structured.get().isEnvelope(payload) || !fits ? structured.get().data(type) : payload;
    }

    /** The payload type of a message or record type, which is its last type argument. */
    public static Type payloadType(Type type) {
        Type[] arguments = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
        return arguments.length == 0 ? Object.class : arguments[arguments.length - 1];
    }

    private boolean hasParsedMetadata() {
        return values.stream().anyMatch(value -> is(value.getClass(), CloudEventReader.METADATA));
    }
}
