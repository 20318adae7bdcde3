package org.eeoutbox.console;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads and writes JSON with the server's JSON-P. */
final class ConsoleJson {

    private static final JsonProvider JSON = JsonProvider.provider();
    private static final int MAX_DEPTH = 500;
    private static final int MAX_NUMBER_LENGTH = 1_000;

    private ConsoleJson() {}

    static JsonObject object(String subject, String text) {
        validate(subject, text);
        try (JsonReader reader = JSON.createReader(new StringReader(text))) {
            return reader.readObject();
        } catch (JsonException | NumberFormatException e) {
            throw HttpError.badRequest(subject + " must be a JSON object.");
        }
    }

    static void validate(String subject, String text) {
        if (text.isBlank()) {
            throw HttpError.badRequest(subject + " must be JSON, but is empty.");
        }
        try (JsonParser parser = JSON.createParser(new StringReader(text))) {
            int depth = 0;
            while (parser.hasNext()) {
                JsonParser.Event event = parser.next();
                depth += switch (event) {
                    case START_ARRAY, START_OBJECT -> 1;
                    case END_ARRAY, END_OBJECT -> -1;
                    default -> 0;
                };
                if (depth > MAX_DEPTH) {
                    throw HttpError.badRequest(subject + " nests more than " + MAX_DEPTH + " levels.");
                } else if (event == JsonParser.Event.VALUE_NUMBER
                        && parser.getString().length() > MAX_NUMBER_LENGTH) {
                    throw HttpError.badRequest(
                            subject + " has a number of more than " + MAX_NUMBER_LENGTH + " digits.");
                }
            }
        } catch (JsonException e) {
            throw HttpError.badRequest(subject + " is not valid JSON: " + e.getMessage());
        }
    }

    static String unquoted(JsonValue value) {
        return value instanceof JsonString string ? string.getString() : value.toString();
    }

    /** Writes durations as seconds and enums in lower case, and omits absent values. */
    static String write(Object value) {
        return convert(value).toString();
    }

    private static JsonValue convert(Object value) {
        if (value instanceof Record source) {
            return convert(Records.components(source));
        } else if (value instanceof Map<?, ?> map) {
            JsonObjectBuilder object = JSON.createObjectBuilder();
            map.forEach((name, member) -> {
                if (member != null) {
                    object.add(name.toString(), convert(member));
                }
            });
            return object.build();
        } else if (value instanceof List<?> list) {
            JsonArrayBuilder array = JSON.createArrayBuilder();
            list.forEach(item -> array.add(convert(item)));
            return array.build();
        } else if (value instanceof Boolean flag) {
            return flag ? JsonValue.TRUE : JsonValue.FALSE;
        } else if (value instanceof Number number) {
            return JSON.createValue(new BigDecimal(number.toString()));
        } else if (value instanceof Duration duration) {
            return JSON.createValue(BigDecimal.valueOf(duration.toMillis(), 3));
        }
        return JSON.createValue(
                value instanceof Enum<?> constant ? constant.name().toLowerCase(Locale.ROOT) : value.toString());
    }
}
