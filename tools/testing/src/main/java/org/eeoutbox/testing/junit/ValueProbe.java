package org.eeoutbox.testing.junit;

import jakarta.json.Json;
import jakarta.json.JsonNumber;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eeoutbox.testing.junit.ApplicationContract.Reader;
import org.eeoutbox.testing.junit.ApplicationContract.Reading;
import org.eeoutbox.testing.junit.Contract.Event;

/** Covers the values that no sample has, by putting them into a sample and letting the application read it. */
record ValueProbe(ApplicationContract application, Reader reader) {

    /** Each is too much for the next smaller type: BigInteger, long, int, short and byte. */
    private static final List<JsonValue> INTEGERS =
            numbers("100000000000000000001", "9223372036854775807", "2147483647", "32767", "127");

    /** Likewise for BigDecimal, double and float. */
    private static final List<JsonValue> FRACTIONS = numbers("0.12345678901234567891", "0.123456789012", "0.5");

    private static List<JsonValue> numbers(String... texts) {
        return Stream.of(texts)
                .<JsonValue>map(text -> Json.createValue(new BigDecimal(text)))
                .toList();
    }

    /** By field, the largest integer and the longest fraction that the class keeps, or the constants of its enum. */
    Map<String, List<JsonValue>> values(List<Object> samples, Function<Object, Optional<JsonValue>> serializer) {
        Map<String, List<JsonValue>> values = new TreeMap<>();
        for (String path : new JsonFields(reader.event().samples()).numbers()) {
            Stream.of(INTEGERS, FRACTIONS)
                    .flatMap(numbers -> numbers.stream().filter(number -> keeps(path, number)).findFirst().stream())
                    .forEach(number -> values.merge(path, List.of(number), ValueProbe::union));
        }
        for (Object sample : samples) {
            JsonFields fields = new JsonFields(serializer.apply(sample).stream().toList());
            for (Enum<?> constant : UnsetFields.constantsIn(sample)) {
                List<JsonValue> names = Stream.of(constant.getDeclaringClass().getEnumConstants())
                        .flatMap(each -> name(each, serializer).stream())
                        .toList();
                name(constant, serializer).stream()
                        .flatMap(name -> fields.with(name).stream())
                        .forEach(path -> values.merge(path, names, ValueProbe::union));
            }
        }
        return values;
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

    private boolean keeps(String path, JsonValue number) {
        JsonValue payload = JsonFields.replace(sample(reader.event(), path).orElseThrow(), path, number);
        try {
            return rewritten(application.read(reader, reader.event(), payload))
                    .with(number)
                    .contains(path);
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Describes the first recorded value that the reader rejects or alters. It has to be able to read the samples. */
    Optional<String> lost(Event recorded) {
        if (reader.event().samples().isEmpty()) {
            return Optional.empty();
        }
        return recorded.values().keySet().stream()
                .flatMap(path -> sample(recorded, path).stream()
                        .flatMap(sample -> recorded.values(path).stream()
                                .filter(value ->
                                        loses(recorded, sample, JsonFields.replace(sample, path, value), value))
                                .map(value -> value instanceof JsonNumber
                                        ? "'" + path + "' could hold " + value
                                                + ", and its type is now too narrow for that"
                                        : "'" + path + "' could be " + value + ", which the class no longer reads")))
                .findFirst();
    }

    private boolean loses(Event recorded, JsonValue sample, JsonValue payload, JsonValue value) {
        // An upcaster that computes with a number is not expected to cope with the extremes.
        boolean number = value instanceof JsonNumber;
        Reading before = application.read(reader, recorded, sample);
        List<String> paths;
        try {
            JsonFields upcast = JsonFields.of(application.upcast(reader, recorded, payload));
            paths = upcast.changedIn(JsonFields.of(before.upcast())).stream()
                    .filter(upcast.with(value)::contains)
                    .toList();
        } catch (RuntimeException e) {
            return !number;
        }
        // A constructor may reject a known constant because of the sample's other fields.
        if (paths.isEmpty()
                ? number
                : paths.stream().allMatch(path -> reader.event().values(path).contains(value))) {
            return false;
        }
        try {
            List<String> kept =
                    rewritten(application.read(reader, recorded, payload)).with(value);
            return paths.stream().filter(rewritten(before)::has).anyMatch(path -> !kept.contains(path));
        } catch (RuntimeException e) {
            return true;
        }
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
