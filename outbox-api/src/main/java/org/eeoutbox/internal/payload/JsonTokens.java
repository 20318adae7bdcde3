package org.eeoutbox.internal.payload;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A JSON-P parser that enforces the limits of a payload, counts its tokens, and can look ahead. */
final class JsonTokens implements AutoCloseable {
    /** Below the limit of 1,000 that Parsson and Jackson have, so that the message is ours. */
    static final int MAX_DEPTH = 900;

    /** Converting a number takes time in the square of its length. */
    static final int MAX_DIGITS = 1_000;

    private final JsonParser parser;
    private final List<JsonToken> ahead = new ArrayList<>();
    private int nextAhead;
    private @Nullable String text;
    private int depth;
    private int position = -1;

    JsonTokens(String json) {
        parser = JsonProviders.jsonp().createParser(new StringReader(json));
    }

    /** Throws {@link JsonException} for malformed JSON, and {@link FormatMismatchException} beyond a limit. */
    Event next() {
        position++;
        if (nextAhead == ahead.size()) {
            return parse();
        }
        JsonToken token = ahead.get(nextAhead++);
        if (nextAhead == ahead.size()) {
            ahead.clear();
            nextAhead = 0;
        }
        text = token.text();
        return token.kind();
    }

    /** The current key, string or number. */
    String text() {
        return text == null ? parser.getString() : text;
    }

    /** The number of the current token, from 0. */
    int position() {
        return position;
    }

    private Event parse() {
        Event event;
        try {
            event = parser.next();
        } catch (RuntimeException e) {
            throw new JsonException("Malformed JSON", e);
        }
        text = event == Event.VALUE_NUMBER ? parser.getString() : null;
        depth += nesting(event);
        if (depth > MAX_DEPTH) {
            throw new FormatMismatchException("The payload is nested more than " + MAX_DEPTH
                    + " levels deep. Let its producer send a flatter one, or take a String or byte[].");
        }
        if (text != null) {
            requireFewDigits(text);
        }
        return event;
    }

    static void requireFewDigits(String number) {
        if (number.length() > MAX_DIGITS
                && number.chars().filter(Character::isDigit).count() > MAX_DIGITS) {
            throw new FormatMismatchException("The payload has a number of more than " + MAX_DIGITS
                    + " digits. Let its producer send a text for a String property, or take a String or byte[].");
        }
    }

    static int nesting(Event event) {
        return switch (event) {
            case START_ARRAY, START_OBJECT -> 1;
            case END_ARRAY, END_OBJECT -> -1;
            default -> 0;
        };
    }

    /** Reads the rest of the value that has just begun. */
    JsonToken rest(Event first) {
        return switch (first) {
            case KEY_NAME, VALUE_STRING -> new JsonToken(Event.VALUE_STRING, text(), 0);
            case VALUE_NUMBER -> new JsonToken(first, text(), 0);
            case VALUE_TRUE -> new JsonToken(first, "true", 0);
            case VALUE_FALSE -> new JsonToken(first, "false", 0);
            default -> new JsonToken(first, "", skip(first));
        };
    }

    /** Skips the rest of the value that has just begun, and returns the number of an array's elements. */
    int skip(Event first) {
        int elements = 0;
        for (int level = nesting(first); level > 0; ) {
            Event event = next();
            elements += level == 1 && nesting(event) >= 0 ? 1 : 0;
            level += nesting(event);
        }
        return elements;
    }

    /** Finds the string that the object which has just begun has under a key, without consuming anything. */
    @Nullable
    String peek(String key) {
        boolean found = false;
        for (int index = nextAhead, level = 1; level > 0; index++) {
            if (index == ahead.size()) {
                Event event = parse();
                boolean hasText = event == Event.KEY_NAME || event == Event.VALUE_STRING || event == Event.VALUE_NUMBER;
                ahead.add(new JsonToken(event, hasText ? text() : "", 0));
            }
            JsonToken token = ahead.get(index);
            if (found) {
                return token.kind() == Event.VALUE_STRING ? token.text() : null;
            }
            found = level == 1 && token.kind() == Event.KEY_NAME && token.text().equals(key);
            level += nesting(token.kind());
        }
        return null;
    }

    /** Whether only white space follows the value that has been read. */
    boolean isAtEnd() {
        try {
            return !parser.hasNext();
        } catch (JsonException furtherText) {
            return false;
        }
    }

    @Override
    public void close() {
        parser.close();
    }
}
