package org.eeoutbox;

import static org.eeoutbox.OutboxMessage.MAX_HEADERS;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.internal.relay.HeaderLength;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Validates the parts of an {@link OutboxMessage}. Each method throws {@link OutboxMessageException}. */
@NullMarked
final class MessageChecks {

    /** What every database can store, whatever its time zone. */
    private static final Instant EARLIEST = Instant.EPOCH;

    private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

    private static final Pattern HEADER_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    private MessageChecks() {}

    static String text(String what, @Nullable String value, int limit) {
        if (value == null || value.isBlank()) {
            throw new OutboxMessageException("The " + what + " of an outbox event is "
                    + (value == null ? "null" : "blank") + "; give it 1 to " + limit + " characters.");
        }
        if (value.length() > limit) {
            throw new OutboxMessageException("The " + what + " of an outbox event has " + value.length()
                    + " characters; the limit is " + limit + ".");
        }
        if (value.indexOf('\0') >= 0) {
            throw new OutboxMessageException(
                    "The " + what + " of an outbox event contains the character U+0000, which databases cannot store.");
        }
        if (!Utf8.canEncode(value)) {
            throw new OutboxMessageException(
                    "The " + what + " of an outbox event contains an unpaired surrogate, which UTF-8 cannot encode.");
        }
        return value;
    }

    static void version(String type, int version) {
        if (version < 1) {
            throw new OutboxMessageException(
                    "The schema version of event type '" + type + "' is " + version + "; it must be 1 or more.");
        }
    }

    static void header(String name, @Nullable String value) {
        if (!HEADER_NAME.matcher(name).matches() || name.startsWith("ce_") || name.equalsIgnoreCase("content-type")) {
            throw new OutboxMessageException("'" + name
                    + "' is not a valid header name: use up to 100 letters, digits, '.', '_' or '-'. The prefix"
                    + " 'ce_' is reserved, and 'content-type' comes from the payload.");
        }
        if (value == null || !Utf8.canEncode(value)) {
            throw new OutboxMessageException("The header '" + name + "' of an outbox event has "
                    + (value == null ? "no value." : "a value with an unpaired surrogate."));
        }
    }

    /** A parked copy has the headers that another producer has sent, so the limit does not apply to it. */
    static void headers(String type, @Nullable String channel, Map<String, String> headers) {
        long length = HeaderLength.of(headers);
        if (length > MAX_HEADERS
                && (channel == null || ParkingChannel.parse(channel).isEmpty())) {
            throw new OutboxMessageException("The headers of the event of type '" + type + "' have " + length
                    + " characters in total; the limit is " + MAX_HEADERS
                    + ". Put the content into the payload.");
        }
    }

    static Instant timeAfter(String type, Duration delay) {
        try {
            return Instant.now().plus(delay);
        } catch (DateTimeException | ArithmeticException e) {
            throw new OutboxMessageException(
                    "The event of type '" + type + "' is delayed by " + delay
                            + ", which is out of range. Give a time from " + EARLIEST + " to " + LATEST
                            + ", or none to publish it immediately.",
                    e);
        }
    }

    static void delay(String type, Instant availableAt, boolean ordered) {
        if (ordered) {
            throw new OutboxMessageException("The event of type '" + type + "' is delayed until " + availableAt
                    + " and ordered, so later events of its aggregate would wait for it. Call unordered().");
        }
        if (availableAt.isBefore(EARLIEST) || availableAt.isAfter(LATEST)) {
            throw new OutboxMessageException("The event of type '" + type + "' is delayed until " + availableAt
                    + ", which not every database can store. Give a time from " + EARLIEST + " to " + LATEST
                    + ", or none to publish it immediately.");
        }
    }
}
