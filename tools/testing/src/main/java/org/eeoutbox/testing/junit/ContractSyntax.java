package org.eeoutbox.testing.junit;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds what reading a badly merged or edited file would silently drop: a repeated key's first value, a second document, or a
 * value of the wrong type, such as a version in quotes.
 */
final class ContractSyntax {

    private static final String EVENT = "/(published|consumers/reads)/";
    private static final Pattern NUMBERS = Pattern.compile("/revision|" + EVENT + "version");
    private static final Pattern STRINGS = Pattern.compile(
            "/consumers/(name|channel)|" + EVENT + "(channel|aggregate|aggregateId|type|subtype|format)");

    private final JsonParser parser;
    private final List<String> found = new ArrayList<>();

    private ContractSyntax(JsonParser parser) {
        this.parser = parser;
    }

    /** Returns a sentence with the line of each finding. Throws {@link JsonException} if the text is not JSON. */
    static List<String> ambiguities(String text) {
        try (JsonParser parser = JsonFields.PROVIDER.createParser(new StringReader(text))) {
            if (text.isBlank() || parser.next() != Event.START_OBJECT) {
                throw new JsonException("The file does not begin with a JSON object.");
            }
            ContractSyntax syntax = new ContractSyntax(parser);
            syntax.checkObject("");
            lineOfRest(parser)
                    .ifPresent(line -> syntax.found.add("Line " + line + " has text after the end of the contract."));
            return syntax.found;
        } catch (JsonParsingException e) {
            throw new JsonException(
                    "Line " + e.getLocation().getLineNumber() + " is not valid JSON: " + e.getMessage(), e);
        }
    }

    /** The path has the keys that lead to the object, without array indexes. */
    private void checkObject(String path) {
        Map<String, Long> lines = new HashMap<>();
        while (parser.next() == Event.KEY_NAME) {
            String key = parser.getString();
            long line = parser.getLocation().getLineNumber();
            Long first = lines.putIfAbsent(key, line);
            if (first != null) {
                found.add("Line " + line + " repeats the key '" + key + "' of line " + first + ".");
            }
            String member = path + "/" + key;
            Event value = parser.next();
            if (value != Event.VALUE_NUMBER && NUMBERS.matcher(member).matches()) {
                found.add("Line " + line + " needs a number for '" + key + "'.");
            } else if (value != Event.VALUE_STRING && STRINGS.matcher(member).matches()) {
                found.add("Line " + line + " needs a string for '" + key + "'.");
            }
            checkValue(value, member);
        }
    }

    private void checkValue(Event start, String path) {
        if (start == Event.START_OBJECT) {
            checkObject(path);
        } else if (start == Event.START_ARRAY) {
            for (Event element = parser.next(); element != Event.END_ARRAY; element = parser.next()) {
                checkValue(element, path);
            }
        }
    }

    private static Optional<Long> lineOfRest(JsonParser parser) {
        try {
            return parser.hasNext() ? Optional.of(parser.getLocation().getLineNumber()) : Optional.empty();
        } catch (JsonParsingException e) {
            return Optional.of(e.getLocation().getLineNumber());
        }
    }
}
