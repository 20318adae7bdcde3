package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.AuditEntry;
import org.jspecify.annotations.NullMarked;

/**
 * An audit entry, with what it records of a parked copy's original.
 *
 * @param originId the original's id, from schema version 6
 * @param origin the original's place, for a skip or a discard from schema version 5
 */
@NullMarked
record SeenAction(AuditEntry entry, Optional<String> originId, Optional<Origin> origin) {

    static final String TABLE = "outbox_audit";

    /** How {@link EventActions#discard} describes an event, which is all that remains of it. */
    private static final Pattern DISCARDED = Pattern.compile(
            "(?s)Event \\S+ of type (.+?)(?: with sequence (\\d{1,18}))? is deleted and will not be sent.*");

    /** A producer's event, with the source as {@link SkippedCopies#source} has it. */
    record Origin(String source, long sequence) {}

    /** Reads the newest entries. */
    static List<SeenAction> read(Lookup lookup, Conditions conditions, int newest) throws SQLException {
        Sql sql = lookup.sql();
        boolean placed = lookup.hasVersion(5);
        boolean named = lookup.hasVersion(6);
        return lookup.list(
                TABLE,
                row -> new SeenAction(
                        AuditQuery.entry(sql, row),
                        Optional.ofNullable(named ? row.getString("origin_id") : null),
                        placed && row.getString("origin_source") != null
                                ? Optional.of(
                                        new Origin(row.getString("origin_source"), row.getLong("origin_sequence")))
                                : Optional.empty()),
                "SELECT " + AuditQuery.COLUMNS + (placed ? ", origin_source, origin_sequence" : "")
                        + (named ? ", origin_id" : "") + " FROM " + TABLE + conditions.where()
                        + " ORDER BY at DESC, id DESC" + sql.syntax().limit(newest),
                conditions.parameters());
    }

    String channel() {
        return entry.channel().orElse("");
    }

    boolean isAboutCopy() {
        return ParkingChannel.parse(channel()).isPresent();
    }

    /** False if the operation was rejected. */
    boolean isDone() {
        return !entry.detail().orElse("").startsWith(Decision.NOTHING_DONE);
    }

    boolean isDiscard() {
        return entry.action().equals("discard") && isDone();
    }

    Optional<String> discardedType() {
        return discarded().map(match -> match.group(1));
    }

    Optional<Long> discardedSequence() {
        return discarded().map(match -> match.group(2)).map(Long::valueOf);
    }

    private Optional<Matcher> discarded() {
        return entry.detail()
                .filter(text -> isDiscard())
                .map(DISCARDED::matcher)
                .filter(Matcher::matches);
    }
}
