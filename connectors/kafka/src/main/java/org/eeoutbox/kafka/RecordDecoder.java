package org.eeoutbox.kafka;

import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.utils.Utils;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.jspecify.annotations.Nullable;

/**
 * Applies a channel's deserializers outside the consumer, so that a dead letter keeps the original bytes. Confined to the polling
 * thread. Typed consumers get the value as bytes; the outbox runs their deserializer, and retries or parks its failures.
 */
final class RecordDecoder implements AutoCloseable {

    private static final String KEY = "key.deserializer";
    private static final String VALUE = "value.deserializer";

    private final ReceiverSettings settings;
    private final Class<?> keyClass;
    private final Class<?> valueClass;
    private @Nullable Deserializer<?> keys;
    private @Nullable Deserializer<?> values;

    /** The first record creates the deserializers. */
    RecordDecoder(ReceiverSettings settings) {
        this.settings = settings;
        this.keyClass = load(settings, KEY);
        this.valueClass = load(settings, VALUE);
    }

    /** Throws if a deserializer is missing. */
    static void check(ReceiverSettings settings) {
        load(settings, KEY);
        load(settings, VALUE);
    }

    private static Class<?> load(ReceiverSettings settings, String attribute) {
        Optional<String> name = settings.text(attribute);
        try {
            return name.isEmpty()
                    ? ByteArrayDeserializer.class
                    : Class.forName(name.get(), false, ApplicationLoader.of(RecordDecoder.class))
                            .asSubclass(Deserializer.class);
        } catch (ClassNotFoundException | ClassCastException | LinkageError e) {
            throw settings.invalid(attribute, "a Kafka deserializer that is in the application (" + e + ")");
        }
    }

    ConsumerRecord<?, ?> decode(ConsumerRecord<byte[], byte[]> raw) {
        if (keyClass == ByteArrayDeserializer.class && valueClass == ByteArrayDeserializer.class) {
            return raw;
        }
        keys = keys == null ? create(keyClass, true) : keys;
        values = values == null ? create(valueClass, false) : values;
        Headers headers = new RecordHeaders(raw.headers().toArray()); // A deserializer may remove its own.
        return new ConsumerRecord<>(
                raw.topic(),
                raw.partition(),
                raw.offset(),
                raw.timestamp(),
                raw.timestampType(),
                raw.serializedKeySize(),
                raw.serializedValueSize(),
                raw.key() == null ? null : keys.deserialize(raw.topic(), headers, raw.key()),
                raw.value() == null ? null : values.deserialize(raw.topic(), headers, raw.value()),
                headers,
                raw.leaderEpoch());
    }

    private Deserializer<?> create(Class<?> type, boolean forKeys) {
        Deserializer<?> deserializer = (Deserializer<?>) Utils.newInstance(type);
        deserializer.configure(ConfigProviders.resolve(settings.properties()), forKeys);
        return deserializer;
    }

    @Override
    public void close() {
        Utils.closeQuietly(keys, KEY);
        Utils.closeQuietly(values, VALUE);
    }
}
