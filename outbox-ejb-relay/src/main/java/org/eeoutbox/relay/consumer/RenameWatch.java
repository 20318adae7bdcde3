package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.internal.payload.UnmatchedProperties;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.spi.PayloadDeserializer;

/**
 * Warns, once for each event type and property, of a JSON payload that looks as if a property had been renamed. A
 * comparison costs more than reading the payload, so each sequence of property names is compared once, and then only a
 * sample. Thread-safe.
 *
 * <p>JSON-B omits a property that is null. If a class maps only some of an event's properties, that looks like a
 * rename. So such a class needs more evidence: the property is primitive, it has vanished as a new name appeared, or no
 * payload ever has it.
 *
 * <p>A name from the payload is withheld if the payload is encrypted, or if the name looks like data, such as an
 * address.
 */
final class RenameWatch {

    /**
     * The maximum number of distinct sequences of property names to remember, since maps and arrays can produce any
     * number. Beyond it, only a sample of the payloads is compared.
     */
    static final int MAX_SHAPES = 1_000;

    static final int SAMPLE = 1_000;

    /**
     * The maximum number of event types that are tracked for one class. A class without an event type gets whatever
     * types producers send.
     */
    static final int MAX_TYPES = 100;

    private static final int MAX_NAMES = 10;

    /**
     * Matches the property names that are safe to log. A producer may send a map where the class has a bean, and its
     * keys, such as addresses or ids, are data.
     */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}_$@][\\p{L}_-]{0,49}\\d{0,2}");

    /**
     * The property names of one class that no payload has had, that the class does not know, and that have been
     * reported.
     */
    private record History(Set<String> neverSent, Set<String> unknown, Set<String> reported) {}

    /** Statistics on the payloads of one event type that were read as one class. */
    private static final class Seen {
        final Set<Long> shapes = ConcurrentHashMap.newKeySet();
        final AtomicLong count = new AtomicLong();
        private final Map<Class<?>, History> byOwner = new HashMap<>();
        private final boolean takesAll;

        Seen(Type target) {
            takesAll = EventClasses.hierarchy(Types.raw(target)).stream()
                    .anyMatch(each -> each.isAnnotationPresent(Outboxed.class));
        }

        /**
         * Returns the missing properties that seem renamed. Empty unless both a missing and an unknown name have not
         * been reported yet.
         */
        synchronized List<String> renamed(UnmatchedProperties object, long payloads) {
            History history = byOwner.computeIfAbsent(
                    object.owner(),
                    any -> new History(new HashSet<>(object.missing()), new HashSet<>(), new HashSet<>()));
            history.neverSent.retainAll(object.missing());
            boolean hasNewName = history.unknown.size() < MAX_SHAPES && history.unknown.addAll(object.unknown());
            List<String> renamed = new ArrayList<>();
            for (String name : object.missing()) {
                boolean suspect = history.neverSent.contains(name) ? payloads >= SAMPLE : hasNewName;
                if ((suspect || takesAll || isPrimitive(object.owner(), name)) && !history.reported.contains(name)) {
                    renamed.add(name);
                }
            }
            if (renamed.isEmpty() || history.reported.containsAll(object.unknown())) {
                return List.of();
            }
            history.reported.addAll(renamed);
            history.reported.addAll(object.unknown());
            return renamed;
        }

        private static boolean isPrimitive(Class<?> owner, String name) {
            return EventClasses.hierarchy(owner).stream()
                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                    .anyMatch(field ->
                            field.getName().equals(name) && field.getType().isPrimitive());
        }
    }

    private final BiFunction<byte[], Type, List<UnmatchedProperties>> comparison;
    private final Map<Type, Map<String, Seen>> byClass = new ConcurrentHashMap<>();
    private final Map<Type, List<String>> properties = new ConcurrentHashMap<>();

    RenameWatch(BiFunction<byte[], Type, List<UnmatchedProperties>> comparison) {
        this.comparison = comparison;
    }

    /**
     * Creates the rename check for a deserializer. It does nothing for a custom one, since only the outbox's own can
     * list the names that they read.
     */
    static RenameWatch of(PayloadDeserializer deserializer) {
        if (deserializer instanceof InspectedSerializer own) {
            return new RenameWatch(own::compare);
        }
        return new RenameWatch((payload, type) -> List.of());
    }

    /** Returns the JSON property names of a class. Empty unless the class is deserialized property by property. */
    List<String> propertiesOf(Type target) {
        return properties.computeIfAbsent(
                target,
                any -> compare("{}".getBytes(UTF_8), target).stream()
                        .flatMap(object -> object.missing().stream())
                        .toList());
    }

    /** The names in a JSON object that a class does not read, under any alias. Empty if that is unknown. */
    Set<String> ignoredBy(Type target, byte[] payload) {
        // A nested object of the same class cannot be told from the outer one.
        List<UnmatchedProperties> own = compare(payload, target).stream()
                .filter(object -> object.owner() == Types.raw(target))
                .toList();
        return own.size() == 1 ? Set.copyOf(own.get(0).unknown()) : Set.of();
    }

    /** Warns if a successfully deserialized payload seems to have a renamed property. Never fails the delivery. */
    void check(EventMetadata event, byte[] payload, Type target, boolean encrypted) {
        Map<String, Seen> byType = byClass.computeIfAbsent(target, any -> new ConcurrentHashMap<>());
        String type = ConsumerLog.shortened(event.attribute("type").orElse(""));
        Seen seen = byType.computeIfAbsent(type, any -> byType.size() < MAX_TYPES ? new Seen(target) : null);
        if (seen == null) {
            return;
        }
        long count = seen.count.incrementAndGet();
        boolean newShape = seen.shapes.size() < MAX_SHAPES && seen.shapes.add(shape(payload));
        if (!newShape && count % SAMPLE != 0) {
            return;
        }
        for (UnmatchedProperties object : compare(payload, target)) {
            List<String> renamed = seen.renamed(object, count);
            if (!renamed.isEmpty()) {
                ConsumerLog.RENAMED_PROPERTY.log(
                        event.attribute("id").orElse("without id"),
                        type,
                        quoted(renamed),
                        object.owner().getName(),
                        unknown(object.unknown(), encrypted));
            }
        }
    }

    private List<UnmatchedProperties> compare(byte[] payload, Type target) {
        try {
            return comparison.apply(payload, target);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            // The exception is not logged, since it may quote the payload, which the deserializer has accepted anyway.
            return List.of();
        }
    }

    /** A hash of the property names and the braces around them, in one pass and without a parser. */
    private static long shape(byte[] json) {
        long hash = 0;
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

    /** Adds one byte to an FNV-1a hash. */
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
