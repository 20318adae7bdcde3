package org.eeoutbox.relay.consumer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.avro.AvroFormat;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.protobuf.ProtobufFormat;
import org.eeoutbox.relay.kafka.KafkaConsumerBinding;
import org.eeoutbox.spi.broker.ConsumerBinding.Settings;

/** The relay's steps from a record's bytes to a consumer's argument. They are private to this package. */
public final class ConsumingChannel implements AutoCloseable {

    private final AvroFormat avro = new AvroFormat();
    private final ChannelDeserializer deserializer;

    /** Takes the attributes of an incoming Kafka channel. */
    public ConsumingChannel(Map<String, ?> attributes) {
        Map<String, String> all = new HashMap<>();
        attributes.forEach((name, value) -> all.put(name, value.toString()));
        deserializer = new KafkaConsumerBinding()
                .deserializer(new Settings("events", "outbox-kafka", all, name -> Map.of()))
                .map(setup -> new ChannelDeserializer("events", setup.factory()))
                .orElse(null);
    }

    /** Uses a new Protobuf format each time, so a test may change the schema of a class. */
    public Object receive(byte[] record, Class<?> type) {
        Envelope event = new Envelope(EventMetadata.of(Map.of(), Map.of()).withRecord("events", 0, 0, null), record);
        PayloadFormats formats = new PayloadFormats(List.of(avro, new ProtobufFormat()));
        return new PayloadDecoder(List.of(), List.of(), formats, (payload, target) -> {
                    throw new AssertionError("The record was read as JSON");
                })
                .decode(
                        deserializer == null ? event : deserializer.apply(event, TenantScope.NONE),
                        new EventSelector.Choice(null, null, 0, type));
    }

    @Override
    public void close() {
        if (deserializer != null) {
            deserializer.close();
        }
    }
}
