package org.eeoutbox.jpa.inbox;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.jpa.inbox.Reflection.call;

import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata.Header;
import org.eeoutbox.internal.consumer.RecordMetadata.Place;
import org.jspecify.annotations.NullMarked;

/** A record of a server's Kafka connector. Uses Kafka's classes by name. */
@NullMarked
record KafkaRecord(Object record) {

    RecordMetadata metadata() {
        Place place = new Place(
                String.valueOf(call(record, "topic")),
                number("partition").intValue(),
                number("offset").longValue(),
                number("timestamp").longValue());
        return RecordMetadata.ofKafka(place, call(record, "key"), headers());
    }

    private Number number(String accessor) {
        return (Number) requireNonNull(call(record, accessor), accessor);
    }

    private List<Header> headers() {
        return call(call(record, "headers"), "toArray") instanceof Object[] headers
                ? Stream.of(headers)
                        .map(each -> new Header(String.valueOf(call(each, "key")), (byte[]) call(each, "value")))
                        .toList()
                : List.of();
    }
}
