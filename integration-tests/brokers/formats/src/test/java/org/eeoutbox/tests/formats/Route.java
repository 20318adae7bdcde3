package org.eeoutbox.tests.formats;

import com.google.protobuf.Message;
import io.apicurio.registry.serde.avro.AvroKafkaDeserializer;
import io.apicurio.registry.serde.avro.AvroKafkaSerializer;
import io.apicurio.registry.serde.protobuf.ProtobufKafkaDeserializer;
import io.apicurio.registry.serde.protobuf.ProtobufKafkaSerializer;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.common.serialization.Serializer;
import org.eeoutbox.avro.AvroFormat;
import org.eeoutbox.protobuf.ProtobufFormat;
import org.eeoutbox.relay.consumer.ConsumingChannel;

/** An event's way to a consumer without the broker: as it was stored, or through Apicurio's serializer and deserializer. */
final class Route implements AutoCloseable {

    private final AvroFormat avro = new AvroFormat();
    private final ConsumingChannel channel;
    private StandInRegistry registry;
    private Serializer<Object> serializer;
    private int topics;

    private Route() {
        channel = new ConsumingChannel(Map.of());
    }

    @SuppressWarnings("unchecked") // The test sends events of the serializer's format.
    private Route(Serializer<?> serializer, Class<?> deserializer, Map<String, String> more) throws IOException {
        registry = new StandInRegistry();
        registry.start();
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("apicurio.registry.url", registry.url());
        settings.put("apicurio.registry.auto-register", "true");
        settings.put("apicurio.registry.dereference-schema", "true");
        settings.put("value.deserializer", deserializer.getName());
        this.serializer = (Serializer<Object>) serializer;
        serializer.configure(settings, false);
        channel = new ConsumingChannel(settings);
    }

    static Route avro(boolean registry) throws IOException {
        return registry ? new Route(new AvroKafkaSerializer<>(), AvroKafkaDeserializer.class, Map.of()) : new Route();
    }

    static Route protobuf(boolean registry) throws IOException {
        return registry ? protobuf(Map.of()) : new Route();
    }

    static Route protobuf(Map<String, String> settings) throws IOException {
        return new Route(new ProtobufKafkaSerializer<>(), ProtobufKafkaDeserializer.class, settings);
    }

    Object deliver(GenericRecord event, Class<?> type) throws IOException {
        return deliverAvro(Versions.container(event), type);
    }

    Object deliver(Message event, Class<?> type) {
        // Apicurio's serializer remembers one schema for each topic and class, and all dynamic messages have one class.
        return channel.receive(
                serializer == null
                        ? new ProtobufFormat().serialize(event)
                        : serializer.serialize("events-" + topics++, event),
                type);
    }

    Object deliverAvro(byte[] stored, Class<?> type) {
        return channel.receive(
                serializer == null ? stored : serializer.serialize("events", avro.toKafkaValue(stored, null)), type);
    }

    @Override
    public void close() {
        channel.close();
        if (registry != null) {
            serializer.close();
            registry.close();
        }
    }
}
