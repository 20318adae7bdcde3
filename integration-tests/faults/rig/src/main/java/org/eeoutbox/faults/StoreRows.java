package org.eeoutbox.faults;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * What one run has left in one database.
 *
 * @param store the database's store, which is named like its tenant
 * @param entries in the order of their numbers
 * @param effects in the order of their inserts
 * @param events the outbox's rows, published or not
 */
@NullMarked
record StoreRows(String store, List<Entry> entries, List<Effect> effects, List<Event> events) {

    /** Each entry has an event on each of them. */
    static final List<String> CHANNELS = List.of("local", "remote");

    private static final String TABLES = """
            CREATE TABLE account (id text PRIMARY KEY, entries bigint NOT NULL);
            CREATE TABLE entry (entry_key text PRIMARY KEY, tenant text NOT NULL, account text NOT NULL,
                number bigint NOT NULL, at timestamptz NOT NULL DEFAULT clock_timestamp());
            CREATE TABLE effect (id bigserial PRIMARY KEY, channel text NOT NULL, tenant text NOT NULL,
                account text NOT NULL, entry_key text NOT NULL, at timestamptz NOT NULL DEFAULT clock_timestamp())
            """;

    private static final String EVENTS = """
            SELECT * FROM (
                SELECT channel, aggregateid, sequence, 'outbox_published', published_at FROM outbox_published
                UNION ALL SELECT channel, aggregateid, sequence, 'outbox_event', occurred_at FROM outbox_event
                UNION ALL SELECT channel, aggregateid, sequence, 'outbox_waiting', occurred_at FROM outbox_waiting
                UNION ALL SELECT channel, aggregateid, sequence, 'outbox_quarantine', occurred_at FROM outbox_quarantine
            ) events WHERE aggregateid LIKE '%' || ?
            """;

    /** A committed business row. Its number is also the sequence of its events, since each run has new accounts. */
    record Entry(String tenant, String account, long number, String key, Instant at) {}

    /** A consumer's row, with the tenant that the event's payload names. */
    record Effect(String channel, String tenant, String account, String key, Instant at) {}

    /** A row of an outbox table; in the history, {@code at} is when it was published. */
    record Event(String channel, String aggregateId, long sequence, String table, Instant at) {

        boolean isPublished() {
            return table.equals("outbox_published");
        }

        boolean isParkedCopy() {
            return channel.contains("@");
        }
    }

    private interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    static void createTables(DataSource database) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(TABLES);
        }
    }

    /** Reads, in one snapshot, the rows of the accounts that begin with {@code run}. */
    static StoreRows read(String store, DataSource database, String run) throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setAutoCommit(false);
            List<Entry> entries = list(
                    connection,
                    "SELECT tenant, account, number, entry_key, at FROM entry WHERE account LIKE ? ORDER BY number",
                    run,
                    row -> new Entry(row.getString(1), row.getString(2), row.getLong(3), row.getString(4), at(row)));
            List<Effect> effects = list(
                    connection,
                    "SELECT channel, tenant, account, entry_key, at FROM effect WHERE account LIKE ? ORDER BY id",
                    run,
                    row -> new Effect(row.getString(1), row.getString(2), row.getString(3), row.getString(4), at(row)));
            List<Event> events = list(
                    connection,
                    EVENTS,
                    run,
                    row -> new Event(row.getString(1), row.getString(2), row.getLong(3), row.getString(4), at(row)));
            connection.commit();
            return new StoreRows(store, entries, effects, events);
        }
    }

    private static Instant at(ResultSet row) throws SQLException {
        return row.getTimestamp(5).toInstant();
    }

    private static <T> List<T> list(Connection connection, String sql, String run, Reader<T> reader)
            throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, run + "%");
            List<T> found = new ArrayList<>();
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    found.add(reader.read(row));
                }
            }
            return found;
        }
    }
}
