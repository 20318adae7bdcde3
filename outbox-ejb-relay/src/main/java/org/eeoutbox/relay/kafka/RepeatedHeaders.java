package org.eeoutbox.relay.kafka;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Encodes headers. Most have the same value as in the previous record, which then shares them. Thread-safe. */
@NullMarked
final class RepeatedHeaders {

    private final Map<String, Slot> attributes = new ConcurrentHashMap<>();
    private final Slot contentType = new Slot("content-type");

    /** A CloudEvents attribute, by its bare name. */
    Header attribute(String name, String value) {
        return switch (name) {
            case "id" -> header("ce_id", value);
            case "time" -> header("ce_time", value);
            case "subject" -> header("ce_subject", value);
            case "partitionkey" -> header("ce_partitionkey", value);
            case "sequence" -> header("ce_sequence", value);
            case "previoussequence" -> header("ce_previoussequence", value);
            default -> slot(name).of(value);
        };
    }

    Header contentType(String value) {
        return contentType.of(value);
    }

    static Header header(String key, String value) {
        return new RecordHeader(key, value.getBytes(StandardCharsets.UTF_8));
    }

    private Slot slot(String name) {
        Slot known = attributes.get(name);
        return known != null ? known : attributes.computeIfAbsent(name, bare -> new Slot("ce_" + bare));
    }

    private record Encoded(String value, Header header) {}

    private static final class Slot {

        private final String key;
        private volatile @Nullable Encoded last;

        Slot(String key) {
            this.key = key;
        }

        Header of(String value) {
            Encoded encoded = last;
            if (encoded == null || !encoded.value().equals(value)) {
                encoded = new Encoded(value, header(key, value));
                last = encoded;
            }
            return encoded.header();
        }
    }
}
