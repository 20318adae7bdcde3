package org.eeoutbox.cli;

import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import jakarta.json.stream.JsonParsingException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.eclipse.parsson.api.JsonConfig;
import org.eeoutbox.OutboxPayloadException;
import org.jspecify.annotations.NullMarked;

/** Validates an operator's JSON. Errors give a position and never the content, which may be secret. */
@NullMarked
final class JsonFile {

    private static final int MAX_DEPTH = 500;
    private static final String OR_RAW = ", or add --raw to use the bytes as they are";

    /** Parsson would stop after 15 million characters. The size of the file has been checked already. */
    private static final JsonParserFactory PARSERS =
            jsonp().createParserFactory(Map.of(JsonConfig.MAX_PARSING_LIMIT, Integer.MAX_VALUE));

    private JsonFile() {}

    /** The same text in UTF-8 without a byte order mark, as RFC 8259 requires. */
    static byte[] toUtf8(byte[] bytes) {
        try {
            String text = TextFile.decode(bytes);
            validate(text);
            return text.getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new OutboxPayloadException("the payload" + TextFile.UNDECODABLE + OR_RAW, e);
        }
    }

    static boolean isJson(byte[] bytes) {
        try {
            toUtf8(bytes);
            return true;
        } catch (OutboxPayloadException e) {
            return false;
        }
    }

    private static void validate(String text) {
        try (JsonParser parser = PARSERS.createParser(new StringReader(text))) {
            int depth = 0;
            do {
                depth += switch (parser.next()) {
                    case START_OBJECT, START_ARRAY -> 1;
                    case END_OBJECT, END_ARRAY -> -1;
                    default -> 0;
                };
                if (depth > MAX_DEPTH) {
                    throw new OutboxPayloadException(
                            "the payload is nested more than " + MAX_DEPTH + " levels deep. Flatten it" + OR_RAW);
                }
            } while (parser.hasNext());
        } catch (JsonParsingException e) {
            String cause = e.getLocation().getStreamOffset() >= text.length()
                    ? "it ends too early"
                    : "syntax error near line " + e.getLocation().getLineNumber() + ", column "
                            + e.getLocation().getColumnNumber();
            throw new OutboxPayloadException("the payload is not valid JSON: " + cause + ". Correct it" + OR_RAW);
        }
    }
}
