package org.eeoutbox.jpa.inbox;

import static org.eeoutbox.jpa.inbox.Reflection.call;
import static org.eeoutbox.jpa.inbox.Reflection.is;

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
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The objects of one delivery that may identify its event: a method's arguments, or the parts of a message. */
@NullMarked
final class Carriers {

    private final List<?> values;

    /** The body that belongs to an {@link EventMetadata} among the values, if it is still as the broker has sent it. */
    private final @Nullable Object body;

    Carriers(Stream<?> candidates) {
        this(candidates, null);
    }

    Carriers(Stream<?> candidates, @Nullable Object body) {
        this.values = candidates.filter(Objects::nonNull).toList();
        this.body = body;
    }

    /** Throws if the body is unreadable. */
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
        return Headers.transport(carrier.getClass()).flatMap(reader -> reader.structured(carrier));
    }

    /** What the transport says comes first, so that neither a body nor another header can override it. */
    Optional<ReceivedEvent> event() {
        return structured()
                .flatMap(event -> ReceivedEvent.ofCloudEvent(event.attributes()::get))
                .or(() -> first(values.stream().filter(value -> Headers.isAuthoritative(value.getClass()))))
                .or(() -> first(values.stream()));
    }

    /** The attributes and headers, from the carriers that {@link #event} reads. A {@link ReceivedEvent} has none. */
    Optional<EventMetadata> metadata() {
        List<?> all = values.stream()
                .filter(value -> !(value instanceof ReceivedEvent) && Headers.areIn(value.getClass()))
                .sorted(Comparator.comparingInt(Carriers::rank))
                .toList();
        List<?> authoritative = all.stream()
                .filter(value -> Headers.isAuthoritative(value.getClass()))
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

    /** The event for a typed consumer, whose payload never counts as headers. */
    Envelope envelope(@Nullable Object payload) {
        List<?> carriers = values.stream()
                .filter(value -> !value.equals(payload) && Headers.areIn(value.getClass()))
                .sorted(Comparator.comparingInt(Carriers::rank))
                .toList();
        try {
            return TransportMetadata.envelope(carriers, structured(), payload);
        } catch (OutboxMessageException unreadable) {
            return TransportMetadata.unreadable(carriers, payload);
        }
    }

    /** SmallRye's metadata has no defined order. */
    private static int rank(Object carrier) {
        return Headers.transport(carrier.getClass())
                .map(Headers.TRANSPORTS::indexOf)
                .orElse(Integer.MAX_VALUE);
    }

    private static Optional<ReceivedEvent> first(Stream<?> carriers) {
        return carriers.flatMap(carrier -> Headers.read(carrier).stream()).findFirst();
    }

    /** A payload or a record as it would be in binary mode, given the type that the consumer declares for it. */
    @Nullable
    Object toBinary(@Nullable Object payload, Type declared) {
        Optional<StructuredEvent> structured = structured();
        if (structured.isEmpty()) {
            return payload;
        }
        Class<?> type = Reflection.raw(declared);
        // A consumer of SmallRye's CloudEventMetadata keeps what the connector made, provided that it fits.
        boolean fits = type.isInstance(payload) || (type != String.class && type != byte[].class);
        if (payload != null && is(payload.getClass(), KafkaReader.RECORD)) {
            Class<?> valueType = Reflection.raw(Reflection.payloadType(declared));
            return hasParsedMetadata() && valueType.isInstance(call(payload, "value"))
                    ? payload
                    : Headers.KAFKA.toBinary(payload, structured.get(), valueType);
        }
        return structured.get().isEnvelope(payload) || !fits ? structured.get().data(type) : payload;
    }

    private boolean hasParsedMetadata() {
        return values.stream().anyMatch(value -> is(value.getClass(), CloudEventReader.METADATA));
    }
}
