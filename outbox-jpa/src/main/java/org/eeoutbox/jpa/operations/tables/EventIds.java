package org.eeoutbox.jpa.operations.tables;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** What an event's id reveals. */
public final class EventIds {

    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** How far the clock of a node, which creates the ids, may be ahead of the database's. */
    private static final Duration SKEW = Duration.ofDays(1);

    private EventIds() {}

    /** Parses an event id; empty for another producer's id that is not a UUID. */
    public static Optional<UUID> parse(String text) {
        return Optional.of(text).filter(UUID_TEXT.asMatchPredicate()).map(UUID::fromString);
    }

    /** The time at which a UUID of version 7 was created. */
    public static Optional<Instant> time(UUID id) {
        return id.version() == 7
                ? Optional.of(Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16))
                : Optional.empty();
    }

    /** The earliest time at which a table can have an event with this id, which narrows searches of history and audit. */
    public static Instant earliest(UUID id) {
        return time(id).map(created -> created.minus(SKEW)).orElse(Instant.EPOCH);
    }
}
