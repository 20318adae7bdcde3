package org.eeoutbox.internal.payload;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.stream.JsonParser.Event;
import java.io.StringReader;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * What a payload does not show about the object that was fired. With it, a reader can tell a property that was null from
 * one that the writer's class did not have. The payload itself gains no nulls, since setters and adapters may reject them.
 *
 * <p>The header is a JSON object such as {@code {"null":["coupon","lines.note"]}}, and {@code {}} if the payload is
 * complete. A name is qualified by that of the enclosing property alone, so the class limits the header's size. For an encrypted
 * payload, a header that names anything is encrypted too, and in Base64.
 *
 * @param nulls the properties that are absent wherever they were null
 * @param omitted those that may be absent for another reason, such as Jackson's {@code NON_EMPTY}
 * @param ofSubclasses the names that only a subclass of a property's declared class has
 */
public record FieldsHeader(Set<String> nulls, Set<String> omitted, Set<String> ofSubclasses) {
    /** The header's name. */
    public static final String NAME = "outbox_fields";

    /** An event gets no longer header, since brokers limit their size. */
    private static final int MAX_LENGTH = 8_192;

    private static final String COMPLETE = "{}";

    /**
     * Compares a payload with the class from which it was written.
     *
     * @param json the payload
     * @param type the event's class
     * @param shape that of the class
     * @param classes those of the event's values
     * @return empty if the class is not written property by property, or the payload is beyond a reader's limits
     */
    public static Optional<FieldsHeader> of(String json, Class<?> type, ValueShape shape, Set<Class<?>> classes) {
        if (!(shape instanceof BeanShape) && !(shape instanceof ValueShape.Choice)) {
            return Optional.empty();
        }
        FieldsHeader header = new FieldsHeader(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        try {
            return new Search(json, header, classes).walk(type, shape) ? Optional.of(header) : Optional.empty();
        } catch (FormatMismatchException beyondLimits) {
            return Optional.empty();
        }
    }

    /**
     * Reads the header.
     *
     * @param text its value
     * @param reveal decrypts it, if it is encrypted
     * @return what it says
     * @throws FormatMismatchException if it is damaged
     */
    public static FieldsHeader parse(String text, UnaryOperator<byte[]> reveal) {
        try (JsonReader reader = JsonProviders.reader(new StringReader(
                text.startsWith("{")
                        ? text
                        : new String(reveal.apply(Base64.getDecoder().decode(text)), UTF_8)))) {
            JsonObject json = reader.readObject();
            return new FieldsHeader(names(json, "null"), names(json, "omitted"), names(json, "subclass"));
        } catch (RuntimeException e) {
            throw new FormatMismatchException(
                    "The header " + NAME + " cannot be read (" + e.getClass().getSimpleName()
                            + "). If it is encrypted, add the key with which the event was fired. Otherwise repair the"
                            + " event with '--set-header " + NAME + "='.");
        }
    }

    private static Set<String> names(JsonObject json, String key) {
        JsonArray names = json.getJsonArray(key);
        return names == null ? Set.of() : new HashSet<>(names.getValuesAs(JsonString::getString));
    }

    /**
     * Writes the header.
     *
     * @param protect encrypts it; empty for a payload in clear text
     * @return empty if it is too long
     */
    public Optional<String> text(Optional<UnaryOperator<byte[]>> protect) {
        if (nulls.isEmpty() && omitted.isEmpty() && ofSubclasses.isEmpty()) {
            return Optional.of(COMPLETE);
        }
        JsonObjectBuilder json = JsonProviders.jsonp().createObjectBuilder();
        add(json, "null", nulls);
        add(json, "omitted", omitted);
        add(json, "subclass", ofSubclasses);
        String clear = json.build().toString();
        String text = protect.map(cipher -> Base64.getEncoder().encodeToString(cipher.apply(clear.getBytes(UTF_8))))
                .orElse(clear);
        return text.length() > MAX_LENGTH ? Optional.empty() : Optional.of(text);
    }

    private static void add(JsonObjectBuilder json, String key, Set<String> names) {
        if (!names.isEmpty()) {
            json.add(key, JsonProviders.jsonp().createArrayBuilder(names));
        }
    }

    /** The name by which the header lists a property of the object in a place. */
    static String path(BeanProperty place, String name) {
        return place.name().isEmpty() ? name : place.name() + "." + name;
    }

    private static final class Search extends ShapeWalk {
        private final FieldsHeader header;
        private final Set<Class<?>> classes;

        Search(String json, FieldsHeader header, Set<Class<?>> classes) {
            super(json, any -> true);
            this.header = header;
            this.classes = classes;
        }

        @Override
        Differences differences(BeanShape shape, BeanProperty place) {
            return new Differences() {
                @Override
                public void unknown(String name, Event value) {
                    tokens.skip(value);
                    if (classes.stream()
                            .anyMatch(
                                    each -> each != shape.type() && shape.type().isAssignableFrom(each))) {
                        header.ofSubclasses.add(path(place, name));
                    }
                }

                @Override
                public void end(List<BeanProperty> absent, boolean sharesName) {
                    for (BeanProperty property : absent) {
                        if (property.isWritten()) {
                            (property.omitsOnlyNull() ? header.nulls : header.omitted)
                                    .add(path(place, property.name()));
                        }
                    }
                }
            };
        }
    }
}
