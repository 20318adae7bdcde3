package org.eeoutbox.cli;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.spi.AesGcmProtector;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Turns an operator's file into bytes that match the event's content type.
 *
 * @param newType the value of {@code --content-type}
 * @param raw whether to skip conversion and validation; encryption still applies
 */
@NullMarked
record RepairPayload(
        EventContent stored, @Nullable String newType, boolean raw, Supplier<Optional<AesGcmProtector>> keys) {

    private static final Pattern JSON = Pattern.compile("(?i)[^;]*[/+]json\\s*(;(?!.*charset=(?!\"?utf-?8)).*)?");
    private static final Pattern MAY_BE_JSON = Pattern.compile("(?i)text/.*|.*json.*|application/octet-stream");

    byte[] from(byte[] file) {
        String type = newType == null ? stored.contentType() : newType;
        if (type.equals(AesGcmProtector.CONTENT_TYPE)) {
            return encrypted(file);
        }
        if (raw) {
            return file;
        }
        if (stored.contentType().equals(AesGcmProtector.CONTENT_TYPE)) {
            throw new OutboxPayloadException("the event is encrypted, and --content-type would publish it in clear"
                    + " text. Omit that option to encrypt the payload, or add --raw if you mean it");
        }
        return checked(file, type, newType != null);
    }

    private static byte[] checked(byte[] file, String type, boolean typeWasGiven) {
        if (JSON.matcher(type).matches()) {
            return JsonFile.toUtf8(file);
        }
        // The type may be that of the application's own PayloadProtector, which is unknown here.
        if (!typeWasGiven && !MAY_BE_JSON.matcher(type).matches() && JsonFile.isJson(file)) {
            throw new OutboxPayloadException("the payload is plain JSON, but the event's content type is " + type
                    + ". Encode or encrypt it as the application does, or add --content-type or --raw");
        }
        return file;
    }

    /** What an encrypted payload contains. */
    private String typeInside() {
        String headers = stored.headers()
                .filter(text -> text.contains(PayloadFormats.CONTENT_TYPE_HEADER))
                .orElse(null);
        return Headers.fromColumn(headers).getOrDefault(PayloadFormats.CONTENT_TYPE_HEADER, "application/json");
    }

    private byte[] encrypted(byte[] file) {
        Optional<AesGcmProtector> given = keys.get();
        if (AesGcmProtector.isEnvelope(file)) {
            given.filter(protector -> !raw).ifPresent(protector -> protector.reveal(file));
            return file;
        }
        AesGcmProtector protector = given.orElseThrow(KeyOptions::missing);
        if (raw) {
            return protector.protect(file);
        }
        try {
            stored.payload().filter(AesGcmProtector::isEnvelope).ifPresent(protector::reveal);
        } catch (OutboxPayloadException e) {
            throw new OutboxPayloadException(
                    "these keys do not decrypt the stored payload, so consumers may not have them. Check them, or add"
                            + " --raw if the stored payload is damaged or its key is retired",
                    e);
        }
        byte[] clear = checked(file, typeInside(), false);
        byte[] encrypted = protector.protect(clear);
        // Each encryption gives other bytes, so a file that was not edited would look like a change.
        return stored.payload()
                .filter(old -> AesGcmProtector.isEnvelope(old) && haveSameKey(old, encrypted))
                .filter(old -> Arrays.equals(protector.reveal(old), clear))
                .orElse(encrypted);
    }

    /** An encrypted payload begins with the length of its key's name, and that name. */
    private static boolean haveSameKey(byte[] one, byte[] other) {
        return Arrays.equals(one, 0, 1 + one[0], other, 0, 1 + other[0]);
    }
}
