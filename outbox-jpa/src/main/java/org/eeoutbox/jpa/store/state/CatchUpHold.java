package org.eeoutbox.jpa.store.state;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * Holds all of a consumer's aggregates while a catch-up is still finding out which of them need a {@link CatchUpQueue}. New events
 * are parked meanwhile, and no relay claims the parking channel.
 *
 * <p>A pause cannot take its place: nodes learn of a consumer's pause only with their next heartbeat, and it belongs to the
 * operator. The hold is read together with each event's queue. It ends after the last request has committed, so a reader must not
 * read it later than the requests.
 *
 * @param channel the consumer's parking channel
 */
@NullMarked
public record CatchUpHold(Sql sql, String channel) {

    /** A table and a WHERE clause that have a row during a hold. The only parameter is the channel. */
    public static final String ROW = "outbox_channel WHERE channel = ? AND catch_up_since IS NOT NULL";

    private static final String RELEASE =
            "UPDATE outbox_channel SET catch_up_since = NULL, catch_up_by = NULL, catch_up_options = NULL"
                    + " WHERE channel = ? AND catch_up_since IS NOT NULL";

    /**
     * The catch-up that has the hold.
     *
     * @param options those of {@code outboxctl catch-up} that select its events; empty if it has none that do
     */
    public record Holder(Instant since, String actor, String options) {}

    /** Tells an operator what a hold means, and how it ends. */
    public static String advice(String channel, String consumer) {
        return "The new events of '" + consumer
                + "' stay parked until the catch-up has finished. If it fails or is ended,"
                + " run it again, or give it up with: "
                + ShellWord.printable(
                        "outboxctl resume " + ShellWord.of(Parking.channel(channel, consumer)) + " --reason give-up");
    }

    /** Selects constant columns during a hold. */
    public static Fragment select(String columns, String channel) {
        return Fragment.of("SELECT " + columns + " FROM " + ROW, channel);
    }

    public Optional<Holder> holder() throws SQLException {
        return sql.first(
                row -> new Holder(
                        requireNonNull(sql.instant(row, "catch_up_since")),
                        row.getString("catch_up_by"),
                        row.getString("catch_up_options")),
                "SELECT catch_up_since, catch_up_by, catch_up_options FROM " + ROW,
                channel);
    }

    /** Begins the hold, or takes it over from an earlier catch-up. The channel must be registered. */
    public void take(Holder holder) throws SQLException {
        sql.update(
                "UPDATE outbox_channel SET catch_up_since = ?, catch_up_by = ?, catch_up_options = ? WHERE channel = ?",
                holder.since(),
                holder.actor(),
                holder.options(),
                channel);
    }

    /** Ends the hold, and returns false if there was none. */
    public boolean release() throws SQLException {
        return sql.update(RELEASE, channel) > 0;
    }
}
