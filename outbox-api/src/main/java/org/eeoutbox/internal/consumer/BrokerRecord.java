package org.eeoutbox.internal.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;

/**
 * Event metadata with the details of a broker's record, such as its key, its offset and its binary headers. A parked
 * copy stores each detail under its name.
 */
@NullMarked
public interface BrokerRecord extends EventMetadata {

    /** The name in {@link #details()} of a record key that is text. */
    String KEY = "key";

    /** The name in {@link #details()} of a binary record key, whose value is in Base64. */
    String BINARY_KEY = "key.base64";

    /**
     * The name prefix in {@link #details()} of a header that is binary, repeated or without a value. The header's index
     * follows the prefix, and the value is the header's name, a colon and Base64.
     */
    String RAW_HEADER = "raw.";

    /** A regular expression that matches every name in {@link #details()}. */
    String DETAILS = "key|key\\.base64|topic|partition|offset|timestamp|raw\\.[0-9]{1,9}";

    /**
     * Lists the record's data that is neither an attribute nor a text header.
     *
     * @return the key, topic, partition, offset and timestamp, and the repeated or binary headers, by name
     */
    Map<String, String> details();

    /**
     * Lists the {@linkplain #details() broker details} of metadata that need not implement this interface.
     *
     * @param event the event's metadata
     * @return empty unless the event has a key, topic, partition or offset
     */
    static Map<String, String> detailsOf(EventMetadata event) {
        if (event instanceof BrokerRecord record) {
            return record.details();
        }
        Map<String, String> details = new HashMap<>();
        event.keyBytes().map(RecordMetadata::detailOfKey).ifPresent(details::putAll);
        event.topic().ifPresent(topic -> details.put("topic", topic));
        event.partition().ifPresent(partition -> details.put("partition", Integer.toString(partition)));
        event.offset().ifPresent(offset -> details.put("offset", Long.toString(offset)));
        return details;
    }

    /**
     * Lists the headers of any event as the broker has sent them.
     *
     * @param event its metadata
     * @return the last value of each name
     */
    static Map<String, byte[]> rawHeadersOf(EventMetadata event) {
        Map<String, byte[]> headers = new HashMap<>();
        event.headers().forEach((name, value) -> headers.put(name, value.getBytes(UTF_8)));
        Map<Integer, String> raw = new TreeMap<>();
        detailsOf(event).forEach((name, value) -> {
            if (name.startsWith(RAW_HEADER)) {
                raw.put(Integer.valueOf(name.substring(RAW_HEADER.length())), value);
            }
        });
        for (String header : raw.values()) {
            int split = header.lastIndexOf(':');
            // If the text before the colon names no header, the colon is part of the name of a header without a value.
            if (split >= 0 && headers.containsKey(header.substring(0, split))) {
                headers.put(header.substring(0, split), Base64.getDecoder().decode(header.substring(split + 1)));
            }
        }
        return headers;
    }

    @Override
    default Optional<String> key() {
        return detail(KEY).or(() -> detail(BINARY_KEY));
    }

    @Override
    default Optional<byte[]> keyBytes() {
        return detail(KEY)
                .map(key -> key.getBytes(UTF_8))
                .or(() -> detail(BINARY_KEY).map(Base64.getDecoder()::decode));
    }

    @Override
    default Optional<String> topic() {
        return detail("topic");
    }

    @Override
    default OptionalInt partition() {
        return detail("partition").stream().mapToInt(Integer::parseInt).findFirst();
    }

    @Override
    default OptionalLong offset() {
        return detail("offset").stream().mapToLong(Long::parseLong).findFirst();
    }

    private Optional<String> detail(String name) {
        return Optional.ofNullable(details().get(name));
    }
}
