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
 * @param aggregate as the producer names it
 * @param occurred when it was produced
 * @param appended when the broker got it, which is later for a missing event or a duplicate
 */
record Stored(Event event, Aggregate aggregate, Instant occurred, Instant appended) {

    /** Another producer names the tenant in this header, from which the application derives it. */
    static final String TENANT_HEADER = "tenant";

    Stored appendedNow() {
        return new Stored(event, aggregate, occurred, Instant.now());
    }

    byte[] payload() {
        return event.name().getBytes(UTF_8);
    }

    /** What a connector passes that knows no offsets. */
    EventMetadata asMetadata() {
        return EventMetadata.of(attributes(), headers());
    }

    ConsumerRecord<String, byte[]> asKafkaRecord(int partition, long offset) {
        RecordHeaders headers = new RecordHeaders();
        attributes().forEach((name, value) -> headers.add("ce_" + name, value.getBytes(UTF_8)));
        headers().forEach((name, value) -> headers.add(name, value.getBytes(UTF_8)));
        return new ConsumerRecord<>(
                Settings.CHANNEL,
                partition,
                offset,
                appended.toEpochMilli(),
                TimestampType.CREATE_TIME,
                ConsumerRecord.NULL_SIZE,
                ConsumerRecord.NULL_SIZE,
                event.origin() == Event.Origin.FOREIGN ? aggregate.id() : aggregate.storedId(),
                payload(),
                headers,
                Optional.empty());
    }

    private Map<String, String> headers() {
        return event.origin() == Event.Origin.FOREIGN && !event.tenant().isEmpty()
                ? Map.of(TENANT_HEADER, event.tenant())
                : Map.of();
    }

    private Map<String, String> attributes() {
        Map<String, String> attributes = new TreeMap<>(
                Map.of("specversion", "1.0", "id", event.id(), "type", event.type(), "subject", aggregate.id()));
        if (event.origin() == Event.Origin.FOREIGN) {
            attributes.put("source", "/other");
            return attributes;
        }
        attributes.put("source", "/shop");
        if (!event.tenant().isEmpty()) {
            attributes.put("source", "/shop/" + event.tenant());
            attributes.put("outboxtenant", event.tenant());
            attributes.put("partitionkey", aggregate.storedId());
        }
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
