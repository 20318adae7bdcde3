package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.Utf8;

/** An operator's validated change to an event's content. Omitted parts stay as they are. */
record Edit(EventContent before, EventContent after, boolean parked) {

    private static final Pattern JSON = Pattern.compile("(?i)[^;]*[/+]json\\s*(;.*)?");

    static Edit of(EventContent stored, boolean parked, Parameters in) {
        String type = in.optional("contentType").orElse(stored.contentType());
        if (type.length() > OutboxMessage.MAX_CONTENT_TYPE) {
            throw HttpError.badRequest(
                    "'contentType' is longer than " + OutboxMessage.MAX_CONTENT_TYPE + " characters.");
        }
        String encoding = in.optional("encoding").orElse("text");
        String text = in.values().get("payload");
        if (encoding.equals("none") && text != null && !text.isBlank()) {
            throw HttpError.badRequest(
                    "The encoding none stores a tombstone. Clear the payload, or choose text or base64.");
        }
        byte[] payload = encoding.equals("none")
                ? null
                : text == null ? stored.payload().orElse(null) : decode(text, encoding, type, parked);
        if (stored.contentType().equals(AesGcmProtector.CONTENT_TYPE)
                && payload != null
                && !AesGcmProtector.isEnvelope(payload)) {
            throw HttpError.badRequest(
                    "The event is encrypted, and the new payload is not. Use outboxctl repair with the application's keys.");
        }
        String headers = in.values().getOrDefault("headers", stored.headers().orElse(""));
        return new Edit(stored, new EventContent(type, payload, headers.isBlank() ? "{}" : headers), parked);
    }

    private static byte[] decode(String text, String encoding, String type, boolean parked) {
        if (encoding.equals("base64")) {
            try {
                return Base64.getDecoder().decode(text.replaceAll("\\s", ""));
            } catch (IllegalArgumentException e) {
                throw HttpError.badRequest("The payload is not valid Base64: " + e.getMessage());
            }
        } else if (!encoding.equals("text")) {
            throw HttpError.badRequest("'encoding' must be text, base64 or none.");
        } else if (!Content.isTextual(type, parked) || !Utf8.canEncode(text)) {
            throw HttpError.badRequest("This payload cannot be stored as text in " + type
                    + ". Encode or encrypt it as the application does, and use the encoding base64.");
        } else if (JSON.matcher(type).matches()) {
            ConsoleJson.validate("The payload", text);
        }
        return text.getBytes(UTF_8);
    }

    Repair repair() {
        Repair repair = after.payload().map(Repair::payload).orElseGet(Repair::tombstone);
        String headers = after.headers().orElseThrow();
        if (!headers.equals(before.headers().orElse("{}"))) {
            Map<String, String> parsed = new TreeMap<>();
            ConsoleJson.object("'headers'", headers)
                    .forEach((name, value) -> parsed.put(name, ConsoleJson.unquoted(value)));
            storedMetadata().forEach(name -> parsed.putIfAbsent(name, ""));
            boolean samePayload =
                    Arrays.equals(before.payload().orElse(null), after.payload().orElse(null));
            repair = samePayload ? Repair.headers(parsed) : repair.withHeaders(parsed);
        }
        return after.contentType().equals(before.contentType()) ? repair : repair.withContentType(after.contentType());
    }

    /** A repair keeps these headers of a parked event unless it empties them, but the diff shows them as removed. */
    private List<String> storedMetadata() {
        try {
            return ConsoleJson.object("'headers'", before.headers().orElse("{}")).keySet().stream()
                    .filter(name -> parked && ParkingChannel.isMetadata(name))
                    .toList();
        } catch (HttpError damaged) {
            return List.of();
        }
    }

    List<Diff> changes() {
        Content old = Content.of(before, parked);
        Content edited = Content.of(after, parked);
        return Stream.of(
                        Diff.of("payload", old.payload(), edited.payload()),
                        Diff.of("encoding", old.encoding(), edited.encoding()),
                        Diff.of("contentType", old.contentType(), edited.contentType()),
                        Diff.of("headers", old.headers(), edited.headers()))
                .flatMap(Optional::stream)
                .toList();
    }
}
