package org.eeoutbox.ra;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Looks at slot and publication from the side, while the log is followed: PostgreSQL 18 passes a missing publication
 * over without a word, and a connection may be dead without an error. One statement each time, on a connection that
 * stays open.
 */
final class LogCheck implements AutoCloseable {

    private static final String SQL = "SELECT (" + LogSource.ENTRY + "), s.active_pid, s.wal_status,"
            + " CAST(pg_current_wal_lsn() - '0/0' AS bigint), CAST(s.confirmed_flush_lsn - '0/0' AS bigint),"
            + " CAST(s.restart_lsn - '0/0' AS bigint),"
            + " CAST(CAST(pg_snapshot_xmin(pg_current_snapshot()) AS text) AS bigint),"
            + " current_setting('synchronous_standby_names')"
            + " FROM (SELECT 1) one LEFT JOIN pg_replication_slots s ON s.slot_name = ?";

    /** Longer than an idle log needs to move past what others write. From then on the relay looks at the tables itself. */
    private static final long STANDSTILL_MILLIS = 15_000;

    private static final String STANDSTILL =
            "Logical replication has stalled for more than 15 seconds: PostgreSQL is decoding "
                    + "unrelated writes, the message-driven bean is slow, or a standby in "
                    + "'synchronized_standby_slots' is unavailable. Remove decommissioned standbys from that "
                    + "setting.";

    private final LogSource source;
    private final LogSettings settings;
    private final Deque<Mark> marks = new ArrayDeque<>();
    private Connection connection;

    /** Where the log ended at some time, which the slot has not reached yet. */
    private record Mark(long end, long at) {}

    /** A stream, and what it was begun with. */
    record Streaming(LogStream log, LogSource.Found begunWith) {}

    LogCheck(LogSource source, LogSettings settings) {
        this.source = source;
        this.settings = settings;
    }

    /**
     * How it stands; empty if the stream has to be begun anew, since slot or publication are not those that it was
     * begun with, or the server has begun to take the adapter for a standby.
     *
     * @param writers see {@link LogSource.Found#writers()}; 0 if nobody has to be waited for. When they have ended, what
     *     they wrote can be seen, and there is a gap if it was left out
     */
    Optional<LogState> look(Streaming current, long writers) throws SQLException {
        try {
            if (connection == null) {
                connection = source.connect();
                connection.setNetworkTimeout(
                        Runnable::run, (int) settings.checkInterval().toMillis());
            }
            Optional<LogState> state = ask(current, writers);
            if (state.isEmpty()) {
                // The new stream may lead to another server.
                close();
            }
            return state;
        } catch (SQLException e) {
            close();
            throw e;
        }
    }

    private Optional<LogState> ask(Streaming current, long writers) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(SQL)) {
            query.setString(1, settings.publication());
            query.setString(2, settings.table());
            query.setString(3, settings.schema());
            query.setString(4, settings.slot());
            ResultSet row = query.executeQuery();
            row.next();
            if (!current.begunWith().entry().equals(row.getString(1))
                    || row.getInt(2) != current.log().sender()
                    || "lost".equals(row.getString(3))
                    || LogSource.takesAnybodyForAStandby(row.getString(8))) {
                return Optional.empty();
            }
            long end = row.getLong(4);
            long confirmed = row.getLong(5);
            long lagMillis = Math.max(current.log().handoverMillis(), lagMillis(end, confirmed));
            return Optional.of(new LogState(
                    LogState.Phase.LIVE,
                    lagMillis < STANDSTILL_MILLIS ? "" : STANDSTILL,
                    writers > 0 && writers <= row.getLong(7),
                    row.getString(3),
                    end - confirmed,
                    end - row.getLong(6),
                    lagMillis));
        }
    }

    /** For how long the slot has not reached what was the log's end at an earlier look. */
    private long lagMillis(long end, long confirmed) {
        long now = System.nanoTime();
        if (marks.isEmpty() || marks.getLast().end() < end) {
            marks.add(new Mark(end, now));
        }
        while (!marks.isEmpty() && marks.getFirst().end() <= confirmed) {
            marks.remove();
        }
        return marks.isEmpty()
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(now - marks.getFirst().at());
    }

    /** Another server, which the next connection may lead to, has other positions. */
    @Override
    public void close() {
        marks.clear();
        LogStream.abort(connection);
        connection = null;
    }
}
