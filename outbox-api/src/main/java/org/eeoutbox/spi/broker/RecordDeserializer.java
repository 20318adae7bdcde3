package org.eeoutbox.spi.broker;

import java.util.Map;
import java.util.function.Supplier;

/**
 * A broker's own kind of deserializer, which the outbox runs in place of the connector so that it can retry and park records.
 * One thread creates, calls and closes it, and each of these may block.
 */
public interface RecordDeserializer extends AutoCloseable {

    /**
     * How to take a channel's deserializer over.
     *
     * @param overrides the attributes, by bare name, that make the connector deliver bytes
     * @param factory creates and configures the deserializer
     */
    record Setup(Map<String, String> overrides, Supplier<RecordDeserializer> factory) {}

    /**
     * Reads one record's value, without loading a class that the record names.
     *
     * @param topic where the record was read
     * @param headers the last value of each header
     * @param value the record's value
     * @return the deserialized value
     */
    Object deserialize(String topic, Map<String, byte[]> headers, byte[] value);

    @Override
    void close();
}
