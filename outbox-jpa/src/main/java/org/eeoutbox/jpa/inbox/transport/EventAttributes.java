package org.eeoutbox.jpa.inbox.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.RelayedEvent;
import org.jspecify.annotations.Nullable;

/**
 * Reads the attributes of a CloudEvent from a carrier, which is any object with headers, such as a Kafka record, a
 * connector's metadata or a map.
 */
public final class EventAttributes {

    static final KafkaReader KAFKA = new KafkaReader();
    public static final List<HeaderReader> TRANSPORTS =
            List.of(KAFKA, new AmqpReader(), new CloudEventReader(), new JmsReader());
    private static final HeaderReader GENERIC = new GenericReader();
    private static final Map<Class<?>, Optional<HeaderReader>> BY_TYPE = new ConcurrentHashMap<>();

    private EventAttributes() {}

    /** Whether instances of a class can carry CloudEvents attributes. */
    public static boolean areIn(Class<?> type) {
        return isAuthoritative(type) || GENERIC.reads(type);
    }

    /** Whether the type is known to hold headers. A map only looks like headers, and may be a message's body. */
    public static boolean isAuthoritative(Class<?> type) {
        return type == ReceivedEvent.class
                || EventMetadata.class.isAssignableFrom(type)
                || transport(type).isPresent();
    }

    public static Optional<HeaderReader> transport(Class<?> type) {
        return BY_TYPE.computeIfAbsent(
                type,
                key -> TRANSPORTS.stream().filter(reader -> reader.reads(key)).findFirst());
    }

    /** Reads the event's identity from an object with headers; empty if there is no id among them. */
    public static Optional<ReceivedEvent> read(Object carrier) {
        if (carrier instanceof ReceivedEvent event) {
            return Optional.of(event);
        }
        if (carrier instanceof EventMetadata event) {
            return ReceivedEvent.ofCloudEvent(name -> event instanceof RelayedEvent && name.equals("previoussequence")
                    ? null
                    : event.attribute(name).orElse(null));
        }
        HeaderReader reader = reader(carrier.getClass());
        return prefix(carrier)
                .flatMap(prefix -> ReceivedEvent.ofCloudEvent(name -> text(reader.header(carrier, prefix + name))));
    }

    public static HeaderReader reader(Class<?> type) {
        return transport(type).orElse(GENERIC);
    }

    /**
     * Returns the prefix of the CloudEvents headers in an object, such as {@code ce_}; empty if there is no id header.
     */
    static Optional<String> prefix(Object carrier) {
        HeaderReader reader = reader(carrier.getClass());
        return reader.reads(carrier.getClass())
                ? reader.prefixes().stream()
                        .filter(prefix -> reader.header(carrier, prefix + "id") != null)
                        .findFirst()
                : Optional.empty();
    }

    @SuppressWarnings("JavaUtilDate") // AMQP's clients have it for a timestamp.
    public static @Nullable String text(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return text(optional.orElse(null));
        }
        if (value instanceof Date time) {
            return Instant.ofEpochMilli(time.getTime()).toString();
        }
        return value instanceof byte[] bytes ? new String(bytes, UTF_8) : Objects.toString(value, null);
    }
}
