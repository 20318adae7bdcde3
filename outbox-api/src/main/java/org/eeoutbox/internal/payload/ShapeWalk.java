package org.eeoutbox.internal.payload;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.eeoutbox.internal.payload.ValueShape.Choice;
import org.eeoutbox.internal.payload.ValueShape.Elements;
import org.eeoutbox.internal.payload.ValueShape.Entries;
import org.eeoutbox.internal.payload.ValueShape.Scalar;

/** One pass over a payload's tokens, beside the shapes that a library reads them as. It builds no tree. */
public abstract class ShapeWalk {

    /** Learns how one JSON object differs from its class. */
    interface Differences {
        /** A name that the class does not know. Its value, which is not null, has just begun and must be consumed. */
        void unknown(String name, Event value);

        /** The object has ended without these properties, often none. It shares a name if the class knows any of its names. */
        void end(List<BeanProperty> absent, boolean sharesName);
    }

    final JsonTokens tokens;
    private final String json;
    private final Predicate<BeanProperty> visited;
    private final JsonEdits edits = new JsonEdits();

    /**
     * Prepares a walk, which can run once.
     *
     * @param json the payload
     * @param visited selects the properties whose values are visited
     */
    protected ShapeWalk(String json, Predicate<BeanProperty> visited) {
        this.visited = visited;
        this.json = json;
        this.tokens = new JsonTokens(json);
    }

    /**
     * Visits the payload.
     *
     * @param type the class that the payload is read as
     * @param shape that of the class
     * @return false if the payload is no JSON, which the library then reports in its own way
     * @throws FormatMismatchException if it is beyond a limit, or other text follows it
     */
    public final boolean walk(Class<?> type, ValueShape shape) {
        try (tokens) {
            visit(
                    tokens.next(),
                    shape,
                    new BeanProperty(type, List.of(""), BeanProperty.Input.CREATOR, null, () -> shape));
            if (!tokens.isAtEnd()) {
                throw new FormatMismatchException("The payload has further text after its JSON value. Let its producer"
                        + " send one value in each message, or take a String or byte[].");
            }
            return true;
        } catch (JsonException malformed) {
            return false;
        }
    }

    /** {@return the payload with the walk's changes} */
    public final String edited() {
        return edits.applyTo(json);
    }

    /**
     * Visits a value or a map's key. Does nothing by default.
     *
     * @param token the JSON
     * @param shape what it is read as
     * @param place the property that has or contains it
     */
    protected void scalar(JsonToken token, Scalar shape, BeanProperty place) {}

    /**
     * Visits a value whose structure does not fit its type. Does nothing by default.
     *
     * @param expected that type
     * @param place the property that has or contains the value
     */
    protected void misfit(Class<?> expected, BeanProperty place) {}

    /**
     * Changes the string that {@link #scalar} is visiting.
     *
     * @param text the new one
     */
    protected final void replace(String text) {
        edits.replace(tokens.position(), text);
    }

    /** Adds a null to the object that has just ended. */
    final void addNull(String name) {
        edits.addNull(tokens.position(), name);
    }

    Differences differences(BeanShape shape, BeanProperty place) {
        return new Differences() {
            @Override
            public void unknown(String name, Event value) {
                tokens.skip(value);
            }

            @Override
            public void end(List<BeanProperty> absent, boolean sharesName) {}
        };
    }

    /** An array that is no list of entries where a map is expected. Yasson would put its last element under a null key. */
    void notEntries(BeanProperty place) {
        misfit(Map.class, place);
    }

    private void visit(Event event, ValueShape shape, BeanProperty place) {
        switch (shape) {
            case Scalar scalar -> scalar(tokens.rest(event), scalar, place);
            case BeanShape bean when event == Event.START_OBJECT -> visitBean(bean, place);
            case Elements list
            when event == Event.START_ARRAY -> {
                for (Event next = tokens.next(); next != Event.END_ARRAY; next = tokens.next()) {
                    visit(next, list.element(), place);
                }
            }
            case Entries map
            when event == Event.START_OBJECT -> {
                for (Event key = tokens.next(); key != Event.END_OBJECT; key = tokens.next()) {
                    visit(key, map.key(), place);
                    visit(tokens.next(), map.value(), place);
                }
            }
            case Entries map when event == Event.START_ARRAY -> visitEntries(map, place);
            case Choice choice when event == Event.START_OBJECT -> visitChoice(choice, place);
            case BeanShape bean -> skipMisfit(event, bean.type(), place);
            case Elements list -> skipMisfit(event, list.type(), place);
            case Entries _ -> skipMisfit(event, Map.class, place);
            case Choice choice -> skipMisfit(event, choice.type(), place);
            case ValueShape.Any _ -> tokens.skip(event);
        }
    }

    private void skipMisfit(Event event, Class<?> expected, BeanProperty place) {
        tokens.skip(event);
        if (event != Event.VALUE_NULL) {
            misfit(expected, place);
        }
    }

    private void visitChoice(Choice choice, BeanProperty place) {
        String name = tokens.peek(choice.key());
        ValueShape chosen = name == null ? choice.unnamed() : choice.named().apply(name);
        if (chosen == null) {
            misfit(choice.type(), place);
        }
        visit(Event.START_OBJECT, chosen == null ? ValueShape.ANY : chosen, place);
    }

    private void visitEntries(Entries map, BeanProperty place) {
        for (Event entry = tokens.next(); entry != Event.END_ARRAY; entry = tokens.next()) {
            if (entry != Event.START_OBJECT) {
                tokens.skip(entry);
                notEntries(place);
                continue;
            }
            while (tokens.next() != Event.END_OBJECT) {
                String name = tokens.text();
                if (!name.equals("key") && !name.equals("value")) {
                    notEntries(place);
                }
                visit(tokens.next(), name.equals("key") ? map.key() : map.value(), place);
            }
        }
    }

    private void visitBean(BeanShape bean, BeanProperty place) {
        Differences differences = differences(bean, place);
        List<BeanProperty> properties = bean.properties();
        boolean[] present = new boolean[properties.size()];
        boolean sharesName = false;
        while (tokens.next() != Event.END_OBJECT) {
            String name = tokens.text();
            Event value = tokens.next();
            int index = bean.indexOf(name);
            boolean known = index >= 0 || bean.knows(name);
            sharesName |= known;
            if (index >= 0) {
                present[index] = true;
                BeanProperty property = properties.get(index);
                visit(value, visited.test(property) ? property.shape() : ValueShape.ANY, property);
            } else if (value == Event.VALUE_NULL || known) {
                tokens.skip(value);
            } else {
                differences.unknown(name, value);
            }
        }
        List<BeanProperty> absent = new ArrayList<>(0);
        for (int index = 0; index < present.length; index++) {
            if (!present[index]) {
                absent.add(properties.get(index));
            }
        }
        differences.end(absent, sharesName);
    }
}
