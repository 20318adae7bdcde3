package org.eeoutbox.console;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonException;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads and writes JSON with the server's JSON-P. */
final class ConsoleJson {

    private static final JsonProvider JSON = JsonProvider.provider();
    private static final int MAX_DEPTH = 500;
    private static final int MAX_NUMBER_LENGTH = 1_000;

    /** More than the headers of an event, which are the largest object that is read member by member. */
    private static final int MAX_MEMBERS = 100_000;

    private ConsoleJson() {}

    /**
     * Reads an object's members. One that is an array or an object becomes a string with its JSON, since a tree would need
     * dozens of times the memory of the text.
     */
    static Map<String, JsonValue> members(String subject, String text) {
        validate(subject, text);
        try (JsonParser parser = JSON.createParser(new StringReader(text))) {
            if (parser.next() != Event.START_OBJECT) {
                throw HttpError.badRequest(subject + " must be a JSON object.");
            }
            Map<String, JsonValue> members = new LinkedHashMap<>();
            while (parser.next() == Event.KEY_NAME) {
                String name = parser.getString();
                Event first = parser.next();
                members.put(name, nesting(first) > 0 ? JSON.createValue(structure(parser, first)) : parser.getValue());
                if (members.size() > MAX_MEMBERS) {
                    throw HttpError.badRequest(subject + " has more than " + MAX_MEMBERS + " members.");
                }
            }
            return members;
        } catch (NumberFormatException e) {
            throw HttpError.badRequest(subject + " has a number whose exponent is too large.");
        }
    }

    /** Copies the array or object whose first event the parser has just returned. */
    private static String structure(JsonParser parser, Event first) {
        StringWriter text = new StringWriter();
        try (JsonGenerator copy = JSON.createGenerator(text)) {
            int depth = 0;
            do {
                Event event = depth == 0 ? first : parser.next();
                switch (event) {
                    case START_ARRAY -> copy.writeStartArray();
                    case START_OBJECT -> copy.writeStartObject();
                    case END_ARRAY, END_OBJECT -> copy.writeEnd();
                    case KEY_NAME -> copy.writeKey(parser.getString());
                    default -> copy.write(parser.getValue());
                }
                depth += nesting(event);
            } while (depth > 0);
        }
        return text.toString();
    }

    /** How an event changes the depth. */
    private static int nesting(Event event) {
        return switch (event) {
            case START_ARRAY, START_OBJECT -> 1;
            case END_ARRAY, END_OBJECT -> -1;
            default -> 0;
        };
    }

    static void validate(String subject, String text) {
        if (text.isBlank()) {
            throw HttpError.badRequest(subject + " must be JSON, but is empty.");
        }
        boolean complete = false;
        try (JsonParser parser = JSON.createParser(new StringReader(text))) {
            int depth = 0;
            while (parser.hasNext()) {
                Event event = parser.next();
                depth += nesting(event);
                complete = depth == 0;
                if (depth > MAX_DEPTH) {
                    throw HttpError.badRequest(subject + " nests more than " + MAX_DEPTH + " levels.");
                } else if (event == Event.VALUE_NUMBER && parser.getString().length() > MAX_NUMBER_LENGTH) {
                    throw HttpError.badRequest(
                            subject + " has a number of more than " + MAX_NUMBER_LENGTH + " digits.");
                }
            }
        } catch (JsonException e) {
            throw HttpError.badRequest(subject + " is not valid JSON: " + syntaxError(e, text, complete));
        }
    }

    /** Once Parsson has read the end of the text, its positions are a multiple of the text's length. */
    private static String syntaxError(JsonException e, String text, boolean complete) {
        if (!(e instanceof JsonParsingException parsing)
                || parsing.getLocation().getStreamOffset() < text.length()) {
            return String.valueOf(e.getMessage());
        } else if (complete) {
            return "more text follows its value. Remove that text.";
        }
        String written = text.stripTrailing();
        int column = written.length() - written.lastIndexOf('\n') - 1;
        return "it ends too early, after line " + written.lines().count() + ", column " + column
                + ". Check for a missing brace, bracket or quote.";
    }

    static String unquoted(JsonValue value) {
        return value instanceof JsonString string ? string.getString() : value.toString();
    }

    /** Writes durations as seconds and enums in lower case, and omits absent values. */
    static String write(Object value) {
        return convert(value).toString();
    }

    private static JsonValue convert(Object value) {
        return switch (value) {
            case Record source -> convert(Records.components(source));
            case Map<?, ?> map -> {
                JsonObjectBuilder object = JSON.createObjectBuilder();
                map.forEach((name, member) -> {
                    if (member != null) {
                        object.add(name.toString(), convert(member));
                    }
                });
                yield object.build();
            }
            case List<?> list -> {
                JsonArrayBuilder array = JSON.createArrayBuilder();
                list.forEach(item -> array.add(convert(item)));
                yield array.build();
            }
            case Boolean flag -> flag ? JsonValue.TRUE : JsonValue.FALSE;
            case Number number -> JSON.createValue(new BigDecimal(number.toString()));
            case Duration duration -> JSON.createValue(BigDecimal.valueOf(duration.toMillis(), 3));
            case Enum<?> constant -> JSON.createValue(constant.name().toLowerCase(Locale.ROOT));
            default -> JSON.createValue(value.toString());
        };
    }
}
