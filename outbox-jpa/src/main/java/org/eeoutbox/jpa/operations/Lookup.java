package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.jspecify.annotations.NullMarked;

/**
 * One read-only transaction that looks events up by their indexes, and does without the tables that its database user may not
 * read. PostgreSQL aborts a transaction at such an error, so the work then starts again without that table.
 */
@NullMarked
final class Lookup {

    /** The work of a look-up, which may be run several times. */
    interface Work<T> {
        T in(Lookup lookup) throws SQLException;
    }

    /** Reads one table. */
    interface Read<T> {
        List<T> rows() throws SQLException;
    }

    private static final class Denied extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** H2's "not enough rights". The other databases use class 42. */
    private static final String NO_RIGHTS = "90096";

    private static final int CHUNK = 500;

    private final Sql sql;
    private final Map<String, String> unreadable;
    private final Set<String> notes = new LinkedHashSet<>();
    private final Map<String, List<String>> names = new HashMap<>();
    private int version;

    private Lookup(Sql sql, Map<String, String> unreadable) {
        this.sql = sql;
        this.unreadable = unreadable;
    }

    static <T> T run(Transactions transactions, String what, Work<T> work) {
        Map<String, String> unreadable = new TreeMap<>();
        while (true) {
            try {
                return transactions.run(
                        what, session -> HistoryLookUp.run(session.sql(), sql -> work.in(new Lookup(sql, unreadable))));
            } catch (Denied e) {
                // Each round leaves out one more table.
            }
        }
    }

    /** A condition with one parameter for each of the values, of which there must be some. */
    static String in(String column, Collection<?> values) {
        return column + " IN (" + Sql.repeat("?", values.size()) + ")";
    }

    /** Splits values into lists that are short enough for {@link #in}. */
    static <T> List<List<T>> chunks(Collection<T> values) {
        List<T> all = List.copyOf(values);
        List<List<T>> chunks = new ArrayList<>();
        for (int first = 0; first < all.size(); first += CHUNK) {
            chunks.add(all.subList(first, Math.min(first + CHUNK, all.size())));
        }
        return chunks;
    }

    Sql sql() {
        return sql;
    }

    /** Returns no rows if the table may not be read. */
    <T> List<T> read(String table, Read<T> read) throws SQLException {
        if (!canRead(table)) {
            return List.of();
        }
        try {
            return read.rows();
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            if (!state.startsWith("42") && !state.equals(NO_RIGHTS)) {
                throw e;
            }
            unreadable.put(
                    table,
                    "The table " + sql.translation().apply(table) + " could not be read, so what it holds is unknown"
                            + SqlErrors.describe(e));
            throw new Denied();
        }
    }

    <T> List<T> list(String table, Sql.Mapper<T> mapper, String query, Object... parameters) throws SQLException {
        return read(table, () -> sql.list(mapper, query, parameters));
    }

    boolean canRead(String table) {
        return !unreadable.containsKey(table);
    }

    /** Whether the tables have at least this schema version. */
    boolean hasVersion(int wanted) throws SQLException {
        if (version == 0) {
            version = sql.first(row -> row.getInt(1), "SELECT MAX(version) FROM outbox_schema")
                    .orElseThrow();
        }
        return version >= wanted;
    }

    /** The channels that relays have registered, with those of parked copies. */
    List<String> registeredChannels() throws SQLException {
        return once("outbox_channel", () -> sql.strings("SELECT channel FROM outbox_channel"));
    }

    /** The channels that have rows in a table whose index begins with the channel. */
    List<String> channels(Place place) throws SQLException {
        return once(place.table(), () -> Scans.distinct(sql, place.table(), "channel"));
    }

    /** The consumers that have keys in the inbox. */
    List<String> consumers() throws SQLException {
        return once(InboxEvidence.KEYS, () -> Scans.distinct(sql, InboxEvidence.KEYS, "consumer"));
    }

    private List<String> once(String table, Read<String> read) throws SQLException {
        List<String> known = names.get(table);
        if (known == null) {
            known = read(table, read);
            names.put(table, known);
        }
        return known;
    }

    void note(String sentence) {
        notes.add(sentence);
    }

    /** What has limited the result so far. */
    List<String> notes() {
        return Stream.concat(unreadable.values().stream(), notes.stream()).toList();
    }
}
