package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.eeoutbox.jpa.inbox.Reflection.call;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a Kafka record has besides its value. Uses Kafka's classes by name. */
@NullMarked
record KafkaRecord(Object record) {

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Header(String name, byte @Nullable [] value) {}

    /** The last value of each name, as text. */
    Map<String, String> headers() {
        Map<String, String> headers = new TreeMap<>();
        all().forEach(header -> headers.compute(header.name, (name, earlier) -> Headers.text(header.value)));
        return headers;
    }

    Optional<String> key() {
        return Optional.ofNullable(call(record, "key"))
                .map(key -> key instanceof byte[] bytes && !isText(bytes) ? base64(bytes) : Headers.text(key));
    }

    /** Headers that {@link #headers} cannot reproduce are listed by their index, as the name, a colon and Base64. */
    Map<String, String> details() {
        Map<String, String> details = new TreeMap<>();
        key().ifPresent(key ->
                details.put(call(record, "key") instanceof byte[] bytes && !isText(bytes) ? "key.base64" : "key", key));
        for (String name : List.of("topic", "partition", "offset", "timestamp")) {
            details.put(name, String.valueOf(call(record, name)));
        }
        List<Header> all = all();
        Map<String, Long> counts = all.stream().collect(Collectors.groupingBy(Header::name, Collectors.counting()));
        for (int i = 0; i < all.size(); i++) {
            Header header = all.get(i);
            byte[] value = header.value;
            if (value == null || !isText(value) || counts.getOrDefault(header.name, 0L) > 1) {
                details.put("raw." + i, header.name + (value == null ? "" : ":" + base64(value)));
            }
        }
        return details;
    }

    private List<Header> all() {
        return call(call(record, "headers"), "toArray") instanceof Object[] headers
                ? Stream.of(headers)
                        .map(each -> new Header(String.valueOf(call(each, "key")), (byte[]) call(each, "value")))
                        .toList()
                : List.of();
    }

    private static boolean isText(byte[] bytes) {
        return Arrays.equals(new String(bytes, UTF_8).getBytes(UTF_8), bytes);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
