package org.eeoutbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.eeoutbox.internal.consumer.AttemptMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.Timestamps;
import org.eeoutbox.internal.tenant.TenantNames;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The CloudEvents attributes and the headers of a delivered event, whatever its transport, and the key and place of its
 * Kafka record. An optional parameter of a typed consumer:
 *
 * <pre>{@code
 * @Incoming("orders")
 * @Idempotent("billing")
 * public void on(OrderPlaced event, EventMetadata metadata) {
 *     bill(event, metadata.header("region").orElseThrow());
 * }
 * }</pre>
 *
 * <p>An instance may be a view of the broker's message. Copy the values that you need after the call.
 */
@NullMarked
public interface EventMetadata {

    /**
     * Creates metadata, for example to call a consumer in a test.
     *
     * @param attributes CloudEvents attributes by bare name, such as {@code id} and {@code type}
     * @param headers other headers
     * @return an immutable copy
     */
    static EventMetadata of(Map<String, String> attributes, Map<String, String> headers) {
        return new FixedMetadata(Map.copyOf(attributes), Map.copyOf(headers));
    }

    /**
     * Reads a CloudEvents attribute or extension.
     *
     * @param name the bare name, such as {@code source}, {@code sequence} or {@code datacontenttype}
     * @return empty if the event has none
     */
    Optional<String> attribute(String name);

    /**
     * Reads a header that the producer has added.
     *
     * @param name the header's exact name
     * @return empty if the event has none
     */
    Optional<String> header(String name);

    /**
     * Lists the CloudEvents attributes and extensions. Parking keeps only what this and {@link #headers} list.
     *
     * @return values by bare name; by default those of CloudEvents and of the outbox
     */
    default Map<String, String> attributes() {
        Map<String, String> found = new TreeMap<>();
        for (String name : List.of(
                "specversion",
                "id",
                "source",
                "type",
                "time",
                "subject",
                "datacontenttype",
                "dataschema",
                "aggregatetype",
                "schemaversion",
                "partitionkey",
                "channel",
                "sequence",
                "previoussequence",
                TenantNames.ATTRIBUTE)) {
            attribute(name).ifPresent(value -> found.put(name, value));
        }
        return found;
    }

    /**
     * Lists the headers, which may include those that carry attributes.
     *
     * @return values by exact name; empty by default
     */
    default Map<String, String> headers() {
        return Map.of();
    }

    /**
     * Identifies the event.
     *
     * @return the same id at every delivery
     * @throws OutboxMessageException if the message is no CloudEvent, and its channel names no header for this
     */
    default String id() {
        return required("id");
    }

    /**
     * Names the kind of event.
     *
     * @return a name such as {@code order.placed}
     * @throws OutboxMessageException if the message is no CloudEvent, and its channel names no header for this
     */
    default String type() {
        return required("type");
    }

    /**
     * Reads the schema version with which the event was published, before any upcasting.
     *
     * @return 1 if the event has no {@code schemaversion}
     * @throws OutboxMessageException if the attribute is no number
     */
    default int version() {
        try {
            return Integer.parseInt(attribute("schemaversion").orElse("1").strip());
        } catch (NumberFormatException e) {
            throw new OutboxMessageException("The event's 'schemaversion' is not a whole number. Fix its producer.");
        }
    }

    /**
     * Identifies the event's aggregate.
     *
     * @return the attribute {@code subject}, which every event from an outbox has
     */
    default Optional<String> aggregateId() {
        return attribute("subject");
    }

    /**
     * Names the {@linkplain org.eeoutbox.spi.Tenants tenant} that has fired the event.
     *
     * @return the attribute {@code outboxtenant}; empty if the producer is not tenant-aware
     */
    default Optional<String> tenant() {
        return attribute(TenantNames.ATTRIBUTE);
    }

    /**
     * Reads when the event was fired.
     *
     * @return the attribute {@code time}, which every event from an outbox has
     * @throws java.time.format.DateTimeParseException if the attribute is no RFC 3339 timestamp
     */
    default Optional<Instant> time() {
        return attribute("time").map(Timestamps::parse);
    }

    /**
     * Reads the key of the event's Kafka record, also after parking. For a tombstone, it says what to delete.
     *
     * @return the key as UTF-8 text, or in Base64 if it is none; with a {@code key.deserializer}, its result as text. Empty if
     *     the record has no key, or the event has not come from Kafka.
     */
    default Optional<String> key() {
        return Optional.empty();
    }

    /**
     * Reads a key that is not text, such as a number or an Avro record. The connector must deliver keys as bytes.
     *
     * @return a new array; empty if {@link #key} is
     */
    default Optional<byte[]> keyBytes() {
        return key().map(key -> key.getBytes(UTF_8));
    }

    /**
     * Names the topic from which the event was received, also after parking.
     *
     * @return empty if it has not come from Kafka
     */
    default Optional<String> topic() {
        return Optional.empty();
    }

    /**
     * Names the partition from which the event was received, also after parking.
     *
     * @return empty if it has not come from Kafka
     */
    default OptionalInt partition() {
        return OptionalInt.empty();
    }

    /**
     * Reads the offset of the event's record, also after parking. A producer's duplicate has another one.
     *
     * @return empty if it has not come from Kafka
     */
    default OptionalLong offset() {
        return OptionalLong.empty();
    }

    /**
     * Describes the same event as a Kafka record, for example to call a consumer in a test.
     *
     * @param topic the result of {@link #topic}
     * @param partition the result of {@link #partition}
     * @param offset the result of {@link #offset}
     * @param key the result of {@link #key}; {@code null} for none
     * @return an immutable copy
     */
    default EventMetadata withRecord(String topic, int partition, long offset, @Nullable String key) {
        RecordMetadata record =
                RecordMetadata.ofKafka(new RecordMetadata.Coordinates(topic, partition, offset, -1), key, List.of());
        return new RecordMetadata(attributes(), headers(), record.details()).withAttempt(attempt(), isLastAttempt());
    }

    /**
     * Counts the attempts at this event, including the current one. Outages and requested waits use none. With
     * {@code on-failure=park}, the call that parks the event does not count either, so the copy's first call is attempt 1 again.
     *
     * @return a number from 1; it starts again when an operator republishes the event, or a broker redelivers it
     */
    default int attempt() {
        return 1;
    }

    /**
     * Tells whether the event is quarantined, skipped or nacked if this call fails. A consumer can then record the failure, in a
     * transaction of its own, before it throws.
     *
     * <p>A call that fails with a lost connection or a deadlock may be repeated without using an attempt. That does not happen
     * once this method has returned {@code true}, since the consumer may already have recorded the failure as final.
     * An outage of the outbox's own database still uses no attempt.
     *
     * @return {@code false} if the event would be retried or parked; a {@link PermanentFailureException} can end the attempts
     *     earlier
     */
    default boolean isLastAttempt() {
        return false;
    }

    /**
     * Describes another attempt at the same event, for example to call a consumer in a test.
     *
     * @param attempt the result of {@link #attempt}
     * @param last the result of {@link #isLastAttempt}
     * @return a view of this metadata
     * @throws IllegalArgumentException if the attempt is less than 1
     */
    default EventMetadata withAttempt(int attempt, boolean last) {
        return new AttemptMetadata(this, attempt, last, () -> {});
    }

    private String required(String name) {
        return attribute(name)
                .orElseThrow(() -> new OutboxMessageException("The message has no CloudEvents attribute '" + name
                        + "'. Its producer must send it (on Kafka: ce_" + name + "), or 'outbox.consumer.<channel>."
                        + name + "-header' must name the header that holds it."));
    }
}
