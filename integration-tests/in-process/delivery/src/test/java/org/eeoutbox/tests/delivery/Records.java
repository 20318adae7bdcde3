package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;

/** Builds received events, with or without a place in a Kafka partition. */
final class Records {

    private record Placed(EventMetadata event, long position, long timestamp) implements BrokerRecord {
        @Override
        public Optional<String> attribute(String name) {
            return event.attribute(name);
        }

        @Override
        public Optional<String> header(String name) {
            return event.header(name);
        }

        @Override
        public Optional<String> key() {
            return event.aggregateId();
        }

        @Override
        public Map<String, String> details() {
            return Map.of(
                    "topic",
                    "payments",
                    "partition",
                    "0",
                    "offset",
                    Long.toString(position),
                    "timestamp",
                    Long.toString(timestamp));
        }
    }

    private Records() {}

    /** An outbox's ordered event of the type "paid", named after its aggregate and sequence. */
    static Envelope paid(String aggregate, long sequence) {
        return of("paid", aggregate, sequence);
    }

    static Envelope of(String type, String aggregate, long sequence) {
        String name = aggregate + sequence;
        Map<String, String> attributes = new HashMap<>();
        attributes.put("id", UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString());
        attributes.put("source", "/shop");
        attributes.put("channel", "payments");
        attributes.put("type", type);
        attributes.put("aggregatetype", "order");
        attributes.put("subject", aggregate);
        attributes.put("schemaversion", "1");
        attributes.put("sequence", Long.toString(sequence));
        attributes.put("previoussequence", Long.toString(sequence - 1));
        return new Envelope(EventMetadata.of(attributes, Map.of()), payload(name));
    }

    /** Another producer's CloudEvent. */
    static Envelope foreign(String id, String subject, String name) {
        return new Envelope(
                EventMetadata.of(Map.of("id", id, "source", "/other", "type", "paid", "subject", subject), Map.of()),
                payload(name));
    }

    static Envelope at(long offset, Envelope event) {
        return at(offset, 0, event);
    }

    static Envelope at(long offset, long timestamp, Envelope event) {
        return new Envelope(new Placed(event.metadata(), offset, timestamp), event.payload());
    }

    private static byte[] payload(String name) {
        return ("{\"name\":\"" + name + "\"}").getBytes(UTF_8);
    }
}
