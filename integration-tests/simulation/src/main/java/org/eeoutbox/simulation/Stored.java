package org.eeoutbox.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.simulation.oracle.Event;

/**
 * An event as a broker holds it.
 *
 * @param occurred when it was produced
 * @param appended when the broker got it, which is later for a missing event or a duplicate
 */
record Stored(Event event, Instant occurred, Instant appended) {

    byte[] payload() {
        return event.name().getBytes(UTF_8);
    }

    /** What a connector passes that knows no offsets. */
    EventMetadata asMetadata() {
        return EventMetadata.of(attributes(), Map.of());
    }

    ConsumerRecord<String, byte[]> asKafkaRecord(int partition, long offset) {
        RecordHeaders headers = new RecordHeaders();
        attributes().forEach((name, value) -> headers.add("ce_" + name, value.getBytes(UTF_8)));
        return new ConsumerRecord<>(
                Settings.CHANNEL,
                partition,
                offset,
                appended.toEpochMilli(),
                TimestampType.CREATE_TIME,
                ConsumerRecord.NULL_SIZE,
                ConsumerRecord.NULL_SIZE,
                event.aggregate(),
                payload(),
                headers,
                Optional.empty());
    }

    private Map<String, String> attributes() {
        Map<String, String> attributes = new TreeMap<>(
                Map.of("specversion", "1.0", "id", event.id(), "type", event.type(), "subject", event.aggregate()));
        if (event.origin() == Event.Origin.FOREIGN) {
            attributes.put("source", "/other");
            return attributes;
        }
        attributes.put("source", "/shop");
        attributes.put("time", occurred.toString());
        attributes.put("channel", Settings.CHANNEL);
        attributes.put("aggregatetype", Producer.AGGREGATE_TYPE);
        attributes.put("schemaversion", "1");
        if (event.sequence() > 0) {
            attributes.put("sequence", Long.toString(event.sequence()));
            attributes.put("previoussequence", Long.toString(event.sequence() - 1));
        }
        return attributes;
    }
}
