package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.kafka.RegistryClient;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.broker.RecordDeserializer;

/** Applies a channel's own deserializer to received records, and to their parked copies. Thread-safe. */
final class ChannelDeserializer implements AutoCloseable {

    /** The deserializer's result, and the bytes that it has read. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Deserialized(Object value, byte[] record) {}

    /** A parked copy has its record's details as headers with this prefix. */
    private static final String PARKED = "outbox.";

    private static final String RAW_HEADER = "raw.";

    private final RegistryClient<RecordDeserializer> client;

    ChannelDeserializer(String channel, Supplier<RecordDeserializer> factory) {
        this.client = new RegistryClient<>(
                channel, factory, ApplicationLoader.of(ChannelDeserializer.class), RegistryClient.TIMEOUT);
    }

    /** Leaves a tombstone as it is, and an event that has not come from a broker, as in the test kit. */
    Envelope apply(Envelope event, TenantScope tenant) {
        Map<String, String> details = details(event.metadata());
        String topic = details.get("topic");
        if (topic == null || !(event.payload() instanceof byte[] value)) {
            return event;
        }
        Map<String, byte[]> headers = headers(event.metadata(), details);
        Object result = client.call(deserializer -> tenant.call(() -> deserializer.deserialize(topic, headers, value)));
        return new Envelope(event.metadata(), new Deserialized(result, value));
    }

    private static Map<String, String> details(EventMetadata event) {
        if (event instanceof BrokerRecord record) {
            return record.details();
        }
        Map<String, String> details = new HashMap<>();
        event.headers().forEach((name, value) -> {
            if (name.startsWith(PARKED)) {
                details.put(name.substring(PARKED.length()), value);
            }
        });
        return details;
    }

    /** A schema's id may be in a binary header, which the details have as {@code raw.<index>=<name>:<Base64>}. */
    private static Map<String, byte[]> headers(EventMetadata event, Map<String, String> details) {
        Map<String, byte[]> headers = new HashMap<>();
        event.headers().forEach((name, value) -> headers.put(name, value.getBytes(UTF_8)));
        Map<Integer, String> raw = new TreeMap<>();
        details.forEach((name, value) -> {
            if (name.startsWith(RAW_HEADER)) {
                raw.put(Integer.valueOf(name.substring(RAW_HEADER.length())), value);
            }
        });
        for (String header : raw.values()) {
            int split = header.lastIndexOf(':');
            if (split >= 0) {
                headers.put(header.substring(0, split), Base64.getDecoder().decode(header.substring(split + 1)));
            }
        }
        return headers;
    }

    @Override
    public void close() {
        client.close();
    }
}
