package org.eeoutbox.relay.consumer;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.internal.payload.UnmatchedProperties;
import org.eeoutbox.spi.PayloadDeserializer;

/**
 * Warns, once for each event type and class, of a JSON payload that looks as if a property had been renamed. A comparison
 * costs more than reading the payload, so each sequence of property names is compared only once. Thread-safe.
 */
final class RenameWatch {

    /** Maps and arrays give a class endless sequences. Beyond this number, only some payloads are compared. */
    static final int MAX_SHAPES = 1_000;

    static final int SAMPLE = 1_000;

    /** A class without an event type gets whatever types producers send. */
    static final int MAX_TYPES = 100;

    private static final int MAX_NAMES = 10;

    /** A producer may send a map where the class has a bean. Its keys, such as addresses or ids, are data. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}_$@][\\p{L}_-]{0,49}\\d{0,2}");

    private record Seen(Set<Long> shapes, Set<String> reported, AtomicLong skipped) {}

    private final BiFunction<byte[], Type, Optional<UnmatchedProperties>> comparison;
    private final Map<Type, Seen> byClass = new ConcurrentHashMap<>();

    RenameWatch(BiFunction<byte[], Type, Optional<UnmatchedProperties>> comparison) {
        this.comparison = comparison;
    }

    /** Only the outbox's own deserializers can tell which names they take. */
    static RenameWatch of(PayloadDeserializer deserializer) {
        if (deserializer instanceof InspectedSerializer own) {
            return new RenameWatch(own::unmatched);
        }
        return new RenameWatch((payload, type) -> Optional.empty());
    }

    /** Takes a payload that has been read successfully. Never fails its delivery. */
    void check(EventMetadata event, byte[] payload, Type target, boolean encrypted) {
        Seen seen = byClass.computeIfAbsent(
                target,
                any -> new Seen(ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet(), new AtomicLong()));
        String type = ConsumerLog.shortened(event.attribute("type").orElse(""));
        if (seen.reported.contains(type) || seen.reported.size() >= MAX_TYPES) {
            return;
        }
        boolean due = seen.shapes.size() < MAX_SHAPES
                ? seen.shapes.add(shape(type, payload))
                : seen.skipped.incrementAndGet() % SAMPLE == 0;
        if (due) {
            compare(payload, target)
                    .filter(any -> seen.reported.add(type))
                    .ifPresent(found -> ConsumerLog.RENAMED_PROPERTY.log(
                            event.attribute("id").orElse("without id"),
                            type,
                            quoted(found.missing()),
                            found.owner().getName(),
                            unknown(found.unknown(), encrypted)));
        }
    }

    private Optional<UnmatchedProperties> compare(byte[] payload, Type target) {
        try {
            return comparison.apply(payload, target);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            // The deserializer has accepted the payload, and this exception may quote it.
            return Optional.empty();
        }
    }

    /** A hash of the property names and the braces around them, in one pass and without a parser. */
    private static long shape(String type, byte[] json) {
        long hash = type.hashCode();
        int start = 0;
        int end = 0;
        for (int i = 0; i < json.length; i++) {
            byte next = json[i];
            if (next == '"') {
                start = i;
                i++;
                while (i < json.length && json[i] != '"') {
                    i += json[i] == '\\' ? 2 : 1;
                }
                end = Math.min(i, json.length);
            } else if (next == ':') {
                for (; start < end; start++) {
                    hash = mix(hash, json[start]);
                }
            } else if (next == '{' || next == '}') {
                hash = mix(hash, next);
            }
        }
        return hash;
    }

    /** A step of FNV-1a. */
    private static long mix(long hash, byte next) {
        return (hash ^ next) * 0x100000001b3L;
    }

    private static String unknown(List<String> names, boolean encrypted) {
        List<String> plain =
                names.stream().filter(PLAIN_NAME.asMatchPredicate()).toList();
        if (encrypted || plain.isEmpty()) {
            return "properties (names withheld)";
        }
        return quoted(plain) + (plain.size() < names.size() ? " and others (names withheld)" : "");
    }

    private static String quoted(List<String> names) {
        return names.stream()
                .limit(MAX_NAMES)
                .collect(Collectors.joining("', '", "'", names.size() > MAX_NAMES ? "' and more" : "'"));
    }
}
