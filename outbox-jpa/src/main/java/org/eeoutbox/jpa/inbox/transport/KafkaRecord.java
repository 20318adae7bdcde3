package org.eeoutbox.jpa.inbox.transport;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.internal.reflect.Reflection.tryCall;

import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata.Coordinates;
import org.eeoutbox.internal.consumer.RecordMetadata.Header;

/** Reads a {@code ConsumerRecord} of a server's Kafka connector by reflection. */
record KafkaRecord(Object record) {

    RecordMetadata metadata() {
        Coordinates coordinates = new Coordinates(
                String.valueOf(tryCall(record, "topic")),
                number("partition").intValue(),
                number("offset").longValue(),
                number("timestamp").longValue());
        return RecordMetadata.ofKafka(coordinates, tryCall(record, "key"), headers());
    }

    private Number number(String accessor) {
        return (Number) requireNonNull(tryCall(record, accessor), accessor);
    }

    private List<Header> headers() {
        return tryCall(tryCall(record, "headers"), "toArray") instanceof Object[] headers
                ? Stream.of(headers)
                        .map(each -> new Header(String.valueOf(tryCall(each, "key")), (byte[]) tryCall(each, "value")))
                        .toList()
                : List.of();
    }
}
