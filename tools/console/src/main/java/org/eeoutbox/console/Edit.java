package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.AesGcmProtector;

/**
 * An operator's validated change to an event's content. Omitted parts stay as they are.
 *
 * @param before what is stored now
 * @param fingerprint of the content that the operator has edited; a script may omit it
 */
record Edit(EventContent before, EventContent after, boolean parked, Optional<String> fingerprint) {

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
        String headers = headers(stored.headers().orElse("{}"), parked, in);
        EventContent edited = new EventContent(type, payload, headers.isBlank() ? "{}" : headers);
        return new Edit(stored, edited, parked, in.optional("fingerprint"));
    }

    /** A parked event needs its metadata to reach its consumer, so they stay unless one of the fields has others. */
    private static String headers(String stored, boolean parked, Parameters in) {
        HeaderFields shown = HeaderFields.split(stored, parked);
        String metadata = in.optional("metadata").orElse(null);
        if (metadata == null) {
            String given = in.values().getOrDefault("headers", stored);
            if (!shown.hasMetadata() || HeaderFields.split(given, parked).hasMetadata()) {
                return given;
            }
            metadata = shown.metadata();
        }
        HeaderFields edited = new HeaderFields(in.values().getOrDefault("headers", shown.headers()), metadata);
        return edited.equals(shown) ? stored : edited.joined();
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
        Repair repair = replacement();
        return fingerprint.map(repair::ifUnchanged).orElse(repair);
    }

    private Repair replacement() {
        Repair repair = after.payload().map(Repair::payload).orElseGet(Repair::tombstone);
        String headers = after.headers().orElseThrow();
        if (!headers.equals(before.headers().orElse("{}"))) {
            Map<String, String> parsed = HeaderFields.parse("headers", headers);
            // A repair keeps a parked event's metadata unless it empties them, but the diff shows them as removed.
            String metadata =
                    HeaderFields.split(before.headers().orElse("{}"), parked).metadata();
            HeaderFields.parse("metadata", metadata).keySet().forEach(name -> parsed.putIfAbsent(name, ""));
            boolean samePayload =
                    Arrays.equals(before.payload().orElse(null), after.payload().orElse(null));
            repair = samePayload ? Repair.headers(parsed) : repair.withHeaders(parsed);
        }
        return after.contentType().equals(before.contentType()) ? repair : repair.withContentType(after.contentType());
    }

    /** Compares the metadata separately if the request has them in a field of their own. */
    List<Diff> changes(boolean separateMetadata) {
        Content old = Content.of(before, parked);
        Content edited = Content.of(after, parked);
        HeaderFields oldFields = HeaderFields.split(old.headers(), parked && separateMetadata);
        HeaderFields newFields = HeaderFields.split(edited.headers(), parked && separateMetadata);
        return Stream.of(
                        Diff.of("payload", old.payload(), edited.payload()),
                        Diff.of("encoding", old.encoding(), edited.encoding()),
                        Diff.of("contentType", old.contentType(), edited.contentType()),
                        Diff.of("headers", oldFields.headers(), newFields.headers()),
                        Diff.of("metadata", oldFields.metadata(), newFields.metadata()))
                .flatMap(Optional::stream)
                .toList();
    }
}
