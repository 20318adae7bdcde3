package org.eeoutbox.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.MappedEvent;
import org.eeoutbox.spi.PayloadFormat;

/**
 * Replaces a record's stored payload with what the channel's {@code value.serializer} makes of it. Not thread-safe.
 *
 * <p>Apicurio's {@code dereference-schema} defaults to true here, so each Avro schema is registered in one piece. With
 * false, enums and nested records become artifacts of their own, and version 3.1 of the serializer makes a request for
 * every event.
 */
final class ValueSerializer implements AutoCloseable {

    static final String ATTRIBUTE = "value.serializer";

    private static final String AUTO_REGISTER = "apicurio.registry.auto-register";
    private static final String DEREFERENCE = "apicurio.registry.dereference-schema";

    private final Serializer<Object> serializer;
    private final PayloadFormats formats;

    /** By event type and version, and by the type alone for rows of an earlier version. */
    private final Map<List<String>, Class<?>> classes;

    ValueSerializer(Serializer<Object> serializer, PayloadFormats formats, Map<List<String>, Class<?>> classes) {
        this.serializer = serializer;
        this.formats = formats;
        this.classes = classes;
    }

    /** Loads all classes at once, from the configuration. Empty if the channel publishes the stored bytes. */
    static Optional<Supplier<ValueSerializer>> factory(ProducerSettings settings, Config application) {
        return PayloadFormats.kafkaSerializer(settings.channel(), application).map(name -> {
            Class<?> type = serializerClass(name, settings.channel());
            PayloadFormats formats = PayloadFormats.load(ApplicationLoader.of(ValueSerializer.class));
            Map<List<String>, Class<?>> classes = eventClasses(settings.channel(), application);
            return () -> new ValueSerializer(configured(type, settings), formats, classes);
        });
    }

    static Class<?> serializerClass(String name, String channel) {
        try {
            return load(name).asSubclass(Serializer.class);
        } catch (ClassNotFoundException | ClassCastException | LinkageError e) {
            throw new OutboxConfigurationException("The Kafka serializer '" + name + "' cannot be loaded (" + e
                    + "). Add its jar to the application, or correct 'mp.messaging.outgoing." + channel + "."
                    + ATTRIBUTE + "'.");
        }
    }

    private static Map<List<String>, Class<?>> eventClasses(String channel, Config config) {
        Map<List<String>, Class<?>> classes = new HashMap<>();
        for (MappedEvent mapped : MappedEvent.all(config)) {
            if (Channels.of(mapped, config).equals(channel)) {
                try {
                    Class<?> eventClass = load(mapped.className());
                    String type = mapped.value("type").orElse("");
                    classes.put(List.of(type, mapped.value("version").orElse("1")), eventClass);
                    classes.putIfAbsent(List.of(type), eventClass);
                } catch (ClassNotFoundException e) {
                    throw new OutboxConfigurationException(
                            "'" + mapped.key("type") + "' maps a class that is missing. Add it to the application.", e);
                }
            }
        }
        return classes;
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, false, ApplicationLoader.of(ValueSerializer.class));
    }

    @SuppressWarnings("unchecked") // An event that it does not take fails with a ClassCastException.
    private static Serializer<Object> configured(Class<?> type, ProducerSettings settings) {
        Serializer<Object> serializer = (Serializer<Object>) Utils.newInstance(type);
        Map<String, Object> properties = ConfigProviders.resolve(settings.properties());
        if (isApicurioAvro(type)
                && Boolean.parseBoolean(
                        String.valueOf(properties.get(AUTO_REGISTER)).strip())) {
            // Version 3.1 otherwise registers a schema that has an enum or a nested record once for every event.
            properties.putIfAbsent(DEREFERENCE, "true");
        }
        serializer.configure(properties, false);
        return serializer;
    }

    private static boolean isApicurioAvro(Class<?> type) {
        return EventClasses.hierarchy(type).stream()
                .anyMatch(each -> each.getName().equals("io.apicurio.registry.serde.avro.AvroKafkaSerializer"));
    }

    /** A tombstone stays as it is. */
    ProducerRecord<String, byte[]> apply(ProducerRecord<String, byte[]> stored) {
        if (stored.value() == null) {
            return stored;
        }
        Headers headers = new RecordHeaders(stored.headers().toArray()); // The serializer may add its own.
        String contentType = text(headers, "content-type");
        PayloadFormat format = formats.ofContentType(contentType)
                .orElseThrow(() -> new OutboxPayloadException("The channel's '" + ATTRIBUTE
                        + "' takes payloads of outbox-avro, outbox-protobuf or another PayloadFormat, but this one is "
                        + contentType + ". Repair the event, or publish such events on another channel."));
        String type = text(headers, "ce_type");
        Class<?> eventClass =
                classes.getOrDefault(List.of(type, text(headers, "ce_schemaversion")), classes.get(List.of(type)));
        byte[] value = serializer.serialize(stored.topic(), headers, format.toKafkaValue(stored.value(), eventClass));
        return new ProducerRecord<>(
                stored.topic(), stored.partition(), stored.timestamp(), stored.key(), value, headers);
    }

    private static String text(Headers headers, String name) {
        Header header = headers.lastHeader(name);
        return header == null ? "" : new String(header.value(), UTF_8);
    }

    @Override
    public void close() {
        serializer.close();
    }
}
