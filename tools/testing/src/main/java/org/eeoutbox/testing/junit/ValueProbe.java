package org.eeoutbox.testing.junit;

import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.testing.junit.ApplicationContract.Reader;
import org.eeoutbox.testing.junit.ApplicationContract.Reading;
import org.eeoutbox.testing.junit.Contract.Event;

/**
 * Covers the values that no sample has, by putting them into a sample and letting the application read it.
 *
 * <p>The contract file records them under {@code values}: each enum's constants, the most demanding number and text that a field
 * holds, {@code null} for a number or boolean that is not primitive, and {@code "equal elements"} for a list or array that keeps
 * an element twice. A path such as <code>prices{}</code> stands for the keys of a map.
 */
record ValueProbe(ApplicationContract application, Reader reader) {

    /** Each is too much for the next smaller type: BigInteger, long, int, short and byte. */
    private static final List<JsonValue> INTEGERS =
            numbers("100000000000000000001", "9223372036854775807", "2147483647", "32767", "127");

    /** Likewise for BigDecimal, double and float. */
    private static final List<JsonValue> FRACTIONS = numbers("0.12345678901234567891", "0.123456789012", "0.5");

    private static final JsonValue ANY_TEXT = jsonp().createValue("any text // 100%");

    /** Likewise for String, URI, ZonedDateTime, OffsetDateTime, Instant, LocalDateTime, and integers as text. */
    private static final List<JsonValue> TEXTS = Stream.concat(
                    Stream.of(ANY_TEXT),
                    Stream.concat(
                                    Stream.of(
                                            "../any",
                                            "2001-02-03T04:05:06.123456789+01:00[Europe/Paris]",
                                            "2001-02-03T04:05:06.123456789+01:00",
                                            "2001-02-03T04:05:06.123456789Z",
                                            "2001-02-03T04:05:06.123456789"),
                                    INTEGERS.stream().map(JsonValue::toString))
                            .map(jsonp()::createValue))
            .toList();

    private static List<JsonValue> numbers(String... texts) {
        return Stream.of(texts)
                .<JsonValue>map(text -> jsonp().createValue(new BigDecimal(text)))
                .toList();
    }

    /** The constants of a field's enum, among its values. */
    static List<JsonValue> constants(Event event, String path) {
        return event.values(path).stream().filter(ValueProbe::isConstant).toList();
    }

    private static boolean isConstant(JsonValue value) {
        return value instanceof JsonString && !TEXTS.contains(value) && !value.equals(JsonFields.EQUAL_ELEMENTS);
    }

    /** By field, the most demanding values that the class keeps, or the constants of its enum. */
    Map<String, List<JsonValue>> values(List<Object> samples, Function<Object, Optional<JsonValue>> serializer) {
        Map<String, List<JsonValue>> values = new TreeMap<>();
        JsonFields all = new JsonFields(reader.event().samples());
        addFirstKept(values, all.ofKind(JsonFields.NUMBER), INTEGERS);
        addFirstKept(values, all.ofKind(JsonFields.NUMBER), FRACTIONS);
        addFirstKept(values, all.ofKind(JsonFields.NUMBER), List.of(JsonValue.NULL));
        addFirstKept(values, all.ofKind(JsonFields.BOOLEAN), List.of(JsonValue.NULL));
        addFirstKept(values, all.ofKind(JsonFields.STRING), TEXTS);
        addFirstKept(values, all.ofKind(JsonFields.ARRAY), List.of(JsonFields.EQUAL_ELEMENTS));
        for (Object sample : samples) {
            JsonFields fields = new JsonFields(serializer.apply(sample).stream().toList());
            UnsetFields found = UnsetFields.in(sample);
            for (Enum<?> constant : found.constants()) {
                name(constant, serializer).stream()
                        .flatMap(name -> fields.with(name).stream())
                        .filter(path -> !path.endsWith(JsonFields.KEYS))
                        .forEach(path -> values.merge(path, names(constant, serializer), ValueProbe::union));
            }
            for (Object key : found.keys()) {
                List<String> maps =
                        fields.with(name(key, serializer).orElseGet(() -> jsonp().createValue(key.toString()))).stream()
                                .filter(path -> path.endsWith(JsonFields.KEYS))
                                .toList();
                if (key instanceof Enum<?> constant) {
                    names(constant, serializer).forEach(name -> addFirstKept(values, maps, List.of(name)));
                } else {
                    addFirstKept(values, maps, TEXTS);
                }
            }
        }
        return values;
    }

    private void addFirstKept(Map<String, List<JsonValue>> values, List<String> paths, List<JsonValue> candidates) {
        for (String path : paths) {
            candidates.stream()
                    .filter(value -> readWith(path, value)
                            .filter(read -> read.holds(path, value))
                            .isPresent())
                    .findFirst()
                    .ifPresent(value -> values.merge(path, List.of(value), ValueProbe::union));
        }
    }

    private static List<JsonValue> names(Enum<?> constant, Function<Object, Optional<JsonValue>> serializer) {
        return Stream.of(constant.getDeclaringClass().getEnumConstants())
                .flatMap(each -> name(each, serializer).stream())
                .toList();
    }

    private static Optional<JsonValue> name(Object constant, Function<Object, Optional<JsonValue>> serializer) {
        try {
            return serializer.apply(constant).filter(JsonString.class::isInstance);
        } catch (RuntimeException e) {
            // An application's own serializer may take nothing but events.
            return Optional.empty();
        }
    }

    private static List<JsonValue> union(List<JsonValue> first, List<JsonValue> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** What the class makes of today's sample with another value. Empty if it rejects that. */
    private Optional<JsonFields> readWith(String path, JsonValue value) {
        JsonValue payload = JsonFields.replace(sample(reader.event(), path).orElseThrow(), path, value);
        try {
            return Optional.of(rewritten(application.read(reader, reader.event(), payload)));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Describes for each field a recorded value that the reader rejects or alters. It has to be able to read the samples. */
    Optional<String> lost(Event recorded) {
        if (reader.event().samples().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(recorded.values().keySet().stream()
                        .flatMap(path -> sample(recorded, path).stream()
                                .flatMap(sample -> recorded.values(path).stream()
                                        .filter(value ->
                                                loses(recorded, sample, JsonFields.replace(sample, path, value), value))
                                        .limit(1)
                                        .map(value -> describe(path, value))))
                        .collect(Collectors.joining("; ")))
                .filter(text -> !text.isEmpty());
    }

    /** Like {@link #lost}, for what only the samples show: equal elements, and strings that were no enum but are now. */
    Optional<String> lostFromSamples(Event recorded) {
        JsonFields fields = new JsonFields(recorded.samples());
        Map<String, List<JsonValue>> values = new TreeMap<>();
        fields.with(JsonFields.EQUAL_ELEMENTS).forEach(path -> values.put(path, List.of(JsonFields.EQUAL_ELEMENTS)));
        fields.ofKind(JsonFields.STRING).stream()
                .filter(path -> constants(recorded, path).isEmpty()
                        && !constants(reader.event(), path).isEmpty())
                .forEach(path -> values.put(path, List.of(ANY_TEXT)));
        return lost(recorded.with(values));
    }

    private static String describe(String path, JsonValue value) {
        String field = path.endsWith(JsonFields.KEYS)
                ? "a key of '" + path.substring(0, path.length() - JsonFields.KEYS.length()) + "'"
                : "'" + path + "'";
        if (value.equals(JsonFields.EQUAL_ELEMENTS)) {
            return field + " could hold equal elements, and now keeps only one of them";
        }
        return isConstant(value)
                ? field + " could be " + value + ", which the class no longer reads"
                : field + " could hold " + (value.equals(ANY_TEXT) ? "any text" : value)
                        + ", and its type is now too narrow for that";
    }

    private boolean loses(Event recorded, JsonValue sample, JsonValue payload, JsonValue value) {
        // An upcaster that computes with a value is not expected to cope with the extremes.
        boolean extreme = !isConstant(value);
        Reading before = application.read(reader, recorded, sample);
        List<String> paths;
        try {
            paths = new ArrayList<>(
                    JsonFields.of(application.upcast(reader, recorded, payload)).with(value));
        } catch (RuntimeException e) {
            return !extreme;
        }
        JsonFields unchanged = JsonFields.of(before.upcast());
        paths.removeIf(path ->
                !unchanged.has(path) || (unchanged.holds(path, value) && !value.equals(JsonFields.EQUAL_ELEMENTS)));
        // A constructor may reject a known constant because of the sample's other fields.
        if (paths.isEmpty()
                ? extreme
                : paths.stream().allMatch(path -> reader.event().values(path).contains(value))) {
            return false;
        }
        try {
            JsonFields after = rewritten(application.read(reader, recorded, payload));
            return paths.stream().filter(rewritten(before)::has).anyMatch(path -> !after.holds(path, value));
        } catch (RuntimeException e) {
            return true;
        }
    }

    /** The fields that the class takes from the payload, and that stay null, zero or false since no upcaster sets them. */
    List<String> unset(Event recorded) {
        List<Reading> readings = recorded.samples().stream()
                .map(sample -> application.read(reader, recorded, sample))
                .toList();
        JsonFields upcast =
                new JsonFields(readings.stream().map(Reading::upcast).toList());
        JsonFields read = new JsonFields(
                readings.stream().flatMap(each -> each.rewritten().stream()).toList());
        return new JsonFields(reader.event().samples())
                .notIn(upcast).stream()
                        .filter(path -> !path.endsWith("[]")
                                && !upcast.with(JsonValue.NULL).contains(path)
                                && isBlank(read, path))
                        // A getter that computes its value does not depend on the payload's.
                        .filter(path -> readWith(path, JsonValue.NULL)
                                .map(without -> isBlank(without, path))
                                .orElse(true))
                        .toList();
    }

    private static boolean isBlank(JsonFields fields, String path) {
        return Stream.of(JsonValue.NULL, JsonValue.FALSE, jsonp().createValue(0))
                .anyMatch(value -> fields.holds(path, value));
    }

    private static JsonFields rewritten(Reading reading) {
        return new JsonFields(reading.rewritten().stream().toList());
    }

    private static Optional<JsonValue> sample(Event event, String path) {
        return event.samples().stream()
                .filter(each -> JsonFields.of(each).has(path))
                .findFirst();
    }
}
