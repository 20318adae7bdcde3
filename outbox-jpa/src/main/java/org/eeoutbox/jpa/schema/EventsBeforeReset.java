package org.eeoutbox.jpa.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.jspecify.annotations.NullMarked;

/**
 * Reports the events that survive JPA's drop-and-create. The application's ids begin again, so a new order 1 would wait behind a
 * quarantined event of the old one. They are not deleted, because another application may share the tables.
 */
@NullMarked
record EventsBeforeReset(Connection connection, SchemaDialect dialect, Names names) {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");
    private static final String QUERY =
            "SELECT channel, COUNT(*), 0, MAX(occurred_at) FROM outbox_quarantine GROUP BY channel"
                    + " UNION ALL SELECT channel, 0, COUNT(*), MAX(occurred_at) FROM outbox_waiting GROUP BY channel";

    private record Events(long quarantined, long waiting, Instant newest) {
        Events plus(Events other) {
            return new Events(
                    quarantined + other.quarantined,
                    waiting + other.waiting,
                    newest.isAfter(other.newest) ? newest : other.newest);
        }
    }

    /** Logs one line for each channel that has such events. Tables that this user cannot read do not fail the start. */
    void report() {
        try {
            String configured = names.schema();
            String schema =
                    configured == null ? dialect.schemaOf(connection, names.value("outbox_schema")) : configured;
            read(schema)
                    .forEach((channel, events) ->
                            LOG.log(System.Logger.Level.WARNING, Log.oneLine(describe(schema, channel, events))));
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot count the events that are left in the outbox.", e);
        }
    }

    /** Parked events count for the channel on which they were received. */
    private Map<String, Events> read(String schema) throws SQLException {
        Map<String, Events> channels = new TreeMap<>();
        // On PostgreSQL, a denied query would abort the transaction that has just created outbox_event.
        for (String table : List.of("outbox_quarantine", "outbox_waiting")) {
            if (!dialect.schemasWith(Sql.verbatim(connection), names.value(table))
                    .contains(schema)) {
                return channels;
            }
        }
        Sql sql = new SqlContext(dialect, names).on(connection);
        sql.forEach(
                row -> {
                    String stored = row.getString(1);
                    channels.merge(
                            ParkingChannel.parse(stored)
                                    .map(ParkingChannel::channel)
                                    .orElse(stored),
                            new Events(row.getLong(2), row.getLong(3), Objects.requireNonNull(sql.instant(row, 4))),
                            Events::plus);
                },
                QUERY);
        return channels;
    }

    /** The command's --until spares the events that are fired after this start. */
    private String describe(String schema, String channel, Events events) {
        String prefix = names.areQuoted() ? " --prefix=" + ShellWord.of(names.value("outbox_")) : "";
        return "OUTBOX-135 Channel '" + channel + "' still has " + events.quarantined() + " quarantined and "
                + events.waiting()
                + " waiting events, which can block or affect new aggregates with the same ids. If the application's data was reset,"
                + " discard them in the console, or preview with this command and repeat it with --yes instead of --dry-run:"
                + " outboxctl discard --schema=" + ShellWord.of(schema) + prefix + " --channel=" + ShellWord.of(channel)
                + " --include-unpublished --include-parked --until="
                + events.newest().plusMillis(1)
                + " --reason=drop-and-create --dry-run";
    }
}
