package org.eeoutbox.testing.junit;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The fields of some payloads, by paths such as {@code lines[].price}. A null counts as absent. Immutable. */
final class JsonFields {

    private record Field(String parent, Set<String> kinds, Set<Object> values) {}

    /** Each call of {@code Json} would search the class path for it. */
    static final JsonProvider PROVIDER = JsonProvider.provider();

    static final String NUMBER = "a number";
    static final String STRING = "a string";
    static final String BOOLEAN = "a boolean";
    static final String ARRAY = "an array";

    /** Follows the path of an object to mean its keys, as in {@code prices{}}. */
    static final String KEYS = "{}";

    /** Stands for an array that has an element twice. */
    static final JsonValue EQUAL_ELEMENTS = PROVIDER.createValue("equal elements");

    private static final String ROOT = "";

    private final Map<String, Field> fields = new TreeMap<>();

    /** What is no field's value, and so is not compared between payloads: keys, nulls and equal elements. */
    private final Map<String, Set<JsonValue>> traits = new TreeMap<>();

    JsonFields(List<JsonValue> payloads) {
        payloads.forEach(payload -> add(ROOT, ROOT, payload));
    }

    private void add(String parent, String path, JsonValue json) {
        if (json.equals(JsonValue.NULL)) {
            traits(path).add(json);
            return;
        }
        Field field = fields.computeIfAbsent(path, any -> new Field(parent, new TreeSet<>(), new HashSet<>()));
        switch (json) {
            case JsonObject object -> {
                field.kinds.add("an object");
                object.forEach((name, value) -> {
                    traits(path + KEYS).add(PROVIDER.createValue(name));
                    add(path, child(path, name), value);
                });
            }
            case JsonArray array -> {
                field.kinds.add(ARRAY);
                if (Set.copyOf(array).size() < array.size()) {
                    traits(path).add(EQUAL_ELEMENTS);
                }
                array.forEach(element -> add(path, path + "[]", element));
            }
            case JsonNumber _ -> {
                field.kinds.add(NUMBER);
                field.values.add(comparable(json));
            }
            default -> {
                field.kinds.add(json instanceof JsonString ? STRING : BOOLEAN);
                field.values.add(comparable(json));
            }
        }
    }

    private Set<JsonValue> traits(String path) {
        return traits.computeIfAbsent(path, any -> new HashSet<>());
    }

    private static String child(String path, String name) {
        return path.equals(ROOT) ? name : path + "." + name;
    }

    /** A recorded sample may have a {@code Date} with the {@code [UTC]} that JSON-B appends. */
    private static Object comparable(JsonValue value) {
        if (value instanceof JsonString text && text.getString().endsWith("Z[UTC]")) {
            return PROVIDER.createValue(text.getString().replace("[UTC]", ""));
        }
        return value instanceof JsonNumber number ? number.bigDecimalValue().stripTrailingZeros() : value;
    }

    /** The payload with another value in one field, one more key, or an element twice. It is unchanged if it lacks the field. */
    static JsonValue replace(JsonValue payload, String field, JsonValue value) {
        return replace(ROOT, payload, field, value);
    }

    private static JsonValue replace(String path, JsonValue json, String field, JsonValue value) {
        if (path.equals(field) && value.equals(JsonValue.NULL)) {
            return value;
        } else if (json instanceof JsonObject object) {
            JsonObjectBuilder copy = PROVIDER.createObjectBuilder();
            object.forEach((name, each) -> copy.add(name, replace(child(path, name), each, field, value)));
            if (field.equals(path + KEYS) && value instanceof JsonString key) {
                object.values().stream().limit(1).forEach(first -> copy.add(key.getString(), first));
            }
            return copy.build();
        } else if (json instanceof JsonArray array) {
            JsonArrayBuilder copy = PROVIDER.createArrayBuilder();
            array.forEach(each -> copy.add(replace(path + "[]", each, field, value)));
            if (path.equals(field) && value.equals(EQUAL_ELEMENTS)) {
                array.stream().limit(1).forEach(copy::add);
            }
            return copy.build();
        }
        return path.equals(field) && json.getValueType() == value.getValueType() ? value : json;
    }

    static JsonFields of(JsonValue payload) {
        return new JsonFields(List.of(payload));
    }

    boolean has(String path) {
        return fields.containsKey(path) || (path.endsWith(KEYS) && traits.containsKey(path));
    }

    /** The fields that have this value, key or trait. */
    List<String> with(JsonValue value) {
        return Stream.concat(
                        paths(field -> field.values.contains(comparable(value))).stream(),
                        traits.keySet().stream().filter(path -> traits(path).contains(value)))
                .toList();
    }

    /** A serializer may leave out a null. */
    boolean holds(String path, JsonValue value) {
        return value.equals(JsonValue.NULL) ? !has(path) : with(value).contains(path);
    }

    List<String> ofKind(String kind) {
        return paths(field -> field.kinds.contains(kind));
    }

    private List<String> paths(Predicate<Field> test) {
        return fields.entrySet().stream()
                .filter(each -> test.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The outermost fields that the other payloads lack. */
    List<String> notIn(JsonFields other) {
        return fields.entrySet().stream()
                .filter(each ->
                        !other.fields.containsKey(each.getKey()) && other.fields.containsKey(each.getValue().parent))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Those among {@link #notIn} in whose object the other payloads have a field that these lack. */
    List<String> replacedIn(JsonFields other) {
        Set<String> parents = new HashSet<>();
        List<String> added = other.notIn(this);
        other.fields.forEach((path, field) -> {
            if (added.contains(path)) {
                parents.add(field.parent);
            }
        });
        List<String> removed = notIn(other);
        return fields.entrySet().stream()
                .filter(each -> removed.contains(each.getKey()) && parents.contains(each.getValue().parent))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Such as "'total' was a number and is now a string". */
    List<String> retypedIn(JsonFields other) {
        return fields.entrySet().stream()
                .<String>mapMulti((each, found) -> {
                    Field now = other.fields.get(each.getKey());
                    if (now != null && !now.kinds.containsAll(each.getValue().kinds)) {
                        found.accept((each.getKey().equals(ROOT) ? "the payload" : "'" + each.getKey() + "'") + " was "
                                + String.join(" or ", each.getValue().kinds) + " and is now "
                                + String.join(" or ", now.kinds));
                    }
                })
                .toList();
    }

    /** The fields that both have, and of which the other payloads have lost a value. */
    List<String> changedIn(JsonFields other) {
        return fields.entrySet().stream()
                .filter(each -> {
                    Field now = other.fields.get(each.getKey());
                    return now != null && !now.values.containsAll(each.getValue().values);
                })
                .map(Map.Entry::getKey)
                .toList();
    }
}
