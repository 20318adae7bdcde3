package org.eeoutbox.relay.consumer;

import java.util.Map;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.kafka.RegistryClient;
import org.eeoutbox.spi.broker.RecordDeserializer;

/** Applies a channel's own deserializer to received records, and to their parked copies. Thread-safe. */
final class ChannelDeserializer implements AutoCloseable {

    /** The deserializer's result, and the bytes that it has read. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Deserialized(Object value, byte[] record) {}

    private final RegistryClient<RecordDeserializer> client;

    ChannelDeserializer(String channel, Supplier<RecordDeserializer> factory) {
        this.client = new RegistryClient<>(
                channel, factory, ApplicationLoader.of(ChannelDeserializer.class), RegistryClient.TIMEOUT);
    }

    /**
     * Deserializes an event's payload as the given tenant. Returns a tombstone unchanged, and also an event that has
     * not come from a broker, as in the test kit.
     */
    Envelope apply(Envelope event, TenantScope tenant) {
        String topic = event.metadata().topic().orElse(null);
        if (topic == null || !(event.payload() instanceof byte[] value)) {
            return event;
        }
        // A schema's id may be in a binary header.
        Map<String, byte[]> headers = BrokerRecord.rawHeadersOf(event.metadata());
        Object result = client.call(deserializer -> tenant.call(() -> deserializer.deserialize(topic, headers, value)));
        return new Envelope(event.metadata(), new Deserialized(result, value));
    }

    @Override
    public void close() {
        client.close();
    }
}
