package org.eeoutbox.internal.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * All that is known of a received message besides its payload, or of its parked copy. Immutable.
 *
 * @param attributes CloudEvents attributes by bare name
 * @param headers as text
 * @param details empty unless the message is a Kafka record
 */
@NullMarked
public record RecordMetadata(Map<String, String> attributes, Map<String, String> headers, Map<String, String> details)
        implements BrokerRecord {

    /**
     * The header prefixes of CloudEvents attributes, by priority: the outbox's own, then those of the AMQP 1.0 and HTTP
     * bindings.
     */
    private static final List<String> PREFIXES = List.of("ce_", "cloudEvents:", "cloudEvents_", "ce-");

    /** What {@link Object#toString} writes for an array or an instance of a class, also within a longer text. */
    private static final Pattern IDENTITY =
            Pattern.compile("(\\[[A-Z]|[a-z\\d]\\.[A-Z][\\w$]*;?)@[0-9a-f]{1,8}(?![\\w.-])");

    /**
     * A header of a Kafka record.
     *
     * @param name may be repeated
     * @param value null if it has none
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    public record Header(String name, byte @Nullable [] value) {}

    /**
     * Where a Kafka record is stored.
     *
     * @param topic its topic
     * @param partition from 0
     * @param offset from 0
     * @param timestamp in milliseconds since the epoch; -1 if it has none
     */
    public record Coordinates(String topic, int partition, long offset, long timestamp) {}

    /**
     * Creates the metadata from immutable copies of the maps.
     *
     * @param attributes CloudEvents attributes by bare name
     * @param headers the headers as text
     * @param details empty unless the message is a Kafka record
     */
    public RecordMetadata {
        attributes = Map.copyOf(attributes);
        headers = Map.copyOf(headers);
        details = Map.copyOf(details);
    }

    /**
     * Replaces the attributes of an event.
     *
     * @param event provides the headers and the details
     * @param attributes the new ones
     * @return a copy
     */
    public static RecordMetadata withAttributes(EventMetadata event, Map<String, String> attributes) {
        return new RecordMetadata(attributes, event.headers(), BrokerRecord.detailsOf(event));
    }

    /**
     * Reads a Kafka record.
     *
     * @param coordinates where it is stored
     * @param key bytes, or the result of a key deserializer
     * @param all its headers in order
     * @return with attributes if it is a CloudEvent in binary mode
     */
    public static RecordMetadata ofKafka(Coordinates coordinates, @Nullable Object key, List<Header> all) {
        Map<String, String> details = new HashMap<>(Map.of(
                "topic", coordinates.topic(),
                "partition", Integer.toString(coordinates.partition()),
                "offset", Long.toString(coordinates.offset()),
                "timestamp", Long.toString(coordinates.timestamp())));
        if (key instanceof byte[] bytes) {
            details.putAll(detailOfKey(bytes));
        } else if (key instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            details.putAll(detailOfKey(bytes));
        } else if (key != null) {
            details.put(KEY, hasStableText(key) ? key.toString() : partitionAsKey(coordinates, key));
        }
        Set<String> seen = new HashSet<>();
        Set<String> repeated = new HashSet<>();
        all.stream().map(Header::name).filter(name -> !seen.add(name)).forEach(repeated::add);
        Map<String, String> headers = new HashMap<>();
        for (int i = 0; i < all.size(); i++) {
            String name = all.get(i).name();
            byte[] value = all.get(i).value();
            headers.compute(name, (same, earlier) -> value == null ? null : new String(value, UTF_8));
            if (value == null || !isText(value) || repeated.contains(name)) {
                details.put(RAW_HEADER + i, name + (value == null ? "" : ":" + base64(value)));
            }
        }
        Map<String, String> attributes = new HashMap<>();
        prefixOfId(headers).ifPresent(prefix -> {
            Optional.ofNullable(headers.get("content-type")).ifPresent(type -> attributes.put("datacontenttype", type));
            attributes.putAll(attributesIn(headers, prefix));
        });
        return new RecordMetadata(attributes, headers, details);
    }

    /**
     * Tells whether equal keys have the same text, which then names their aggregate.
     *
     * @param key the result of a key deserializer
     * @return false if its text has an object's identity
     */
    public static boolean hasStableText(Object key) {
        String text = key.toString();
        boolean showsOwnHashCode = key.hashCode() != System.identityHashCode(key)
                && text.equals(key.getClass().getName() + '@' + Integer.toHexString(key.hashCode()));
        return key instanceof CharSequence
                || showsOwnHashCode
                || !IDENTITY.matcher(text).find();
    }

    /** Records with equal keys share a partition, so its order includes theirs. Operators see this as the aggregate's id. */
    private static String partitionAsKey(Coordinates coordinates, Object key) {
        return "partition " + coordinates.partition() + " of " + coordinates.topic() + ", since "
                + key.getClass().getName() + " lacks toString";
    }

    /**
     * Encodes a record's key as an entry of {@link #details()}.
     *
     * @param key any bytes
     * @return one of the details {@link #KEY} and {@link #BINARY_KEY}
     */
    public static Map<String, String> detailOfKey(byte[] key) {
        return isText(key) ? Map.of(KEY, new String(key, UTF_8)) : Map.of(BINARY_KEY, base64(key));
    }

    /**
     * Finds the prefix of a message's CloudEvents headers. Only the id header's prefix is used, so that no other header
     * overrides an attribute.
     *
     * @param headers of the message
     * @return empty if it has no CloudEvents id
     */
    public static Optional<String> prefixOfId(Map<String, String> headers) {
        return PREFIXES.stream()
                .filter(each -> headers.containsKey(each + "id"))
                .findFirst();
    }

    /**
     * Selects the headers that are attributes.
     *
     * @param headers of the message
     * @param prefix what their names begin with
     * @return values by bare name
     */
    public static Map<String, String> attributesIn(Map<String, String> headers, String prefix) {
        Map<String, String> attributes = new HashMap<>();
        headers.forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                attributes.put(name.substring(prefix.length()), value);
            }
        });
        return attributes;
    }

    private static boolean isText(byte[] bytes) {
        return Arrays.equals(new String(bytes, UTF_8).getBytes(UTF_8), bytes);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    @Override
    public Optional<String> attribute(String name) {
        return Optional.ofNullable(attributes.get(name));
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** Shows only the id and the type, since the key and the header values may be secrets. */
    @Override
    public String toString() {
        return "EventMetadata[id=" + attributes.get("id") + ", type=" + attributes.get("type") + "]";
    }
}
