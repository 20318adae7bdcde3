package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.operations.audit.AuditLog;
import org.eeoutbox.jpa.operations.audit.AuditRecord;
import org.eeoutbox.jpa.operations.tables.HistoryLookUp;
import org.eeoutbox.jpa.operations.tables.LinkedRow;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Scans;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;

/**
 * One read-only transaction that looks events up by their indexes, and does without the tables that its database user may not
 * read. PostgreSQL aborts a transaction at such an error, so the work then starts again without that table.
 */
final class EventLookup {

    /** The work of a look-up, which may be run several times. */
    interface Work<T> {
        T in(EventLookup lookup) throws SQLException;
    }

    /** Reads one table. */
    interface Read<T> {
        List<T> rows() throws SQLException;
    }

    private static final class Denied extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** The most values in one IN list. */
    static final int CHUNK = 500;

    private final Session session;
    private final Sql sql;
    private final Map<String, String> unreadable;
    private final Set<String> notes = new LinkedHashSet<>();
    private final Map<String, List<String>> names = new HashMap<>();

    private EventLookup(Session session, Map<String, String> unreadable) {
        this.session = session;
        this.sql = session.sql();
        this.unreadable = unreadable;
    }

    static <T> T run(Operator operator, String what, Work<T> work) {
        Map<String, String> unreadable = new TreeMap<>();
        while (true) {
            try {
                return operator.run(
                        what,
                        session ->
                                HistoryLookUp.run(session.sql(), sql -> work.in(new EventLookup(session, unreadable))));
            } catch (Denied e) {
                // Each round leaves out one more table.
            }
        }
    }

    Session session() {
        return session;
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
            if (!SqlErrors.isDenied(e)) {
                throw e;
            }
            unreadable.put(
                    table,
                    "The table " + sql.translation().apply(table) + " could not be read, so what it holds is unknown"
                            + SqlErrors.describe(e));
            throw new Denied();
        }
    }

    <T> List<T> list(String table, Sql.Mapper<T> mapper, Fragment query) throws SQLException {
        return read(table, () -> sql.list(mapper, query));
    }

    List<LinkedRow> events(StateTable table, Fragment condition, int newest) throws SQLException {

        return read(table.tableName(), () -> session.events().linked(table, condition, newest));
    }

    List<AuditRecord> audit(Fragment condition, int newest) throws SQLException {
        return read(AuditLog.TABLE, () -> new AuditLog(session).read(condition, newest));
    }

    boolean canRead(String table) {
        return !unreadable.containsKey(table);
    }

    /** The channels that relays have registered, with those of parked copies. */
    List<String> registeredChannels() throws SQLException {
        return once("outbox_channel", () -> sql.strings("SELECT channel FROM outbox_channel"));
    }

    /** The channels that have rows in a table whose index begins with the channel. */
    List<String> channels(StateTable table) throws SQLException {
        return once(table.tableName(), () -> Scans.distinct(sql, table.tableName(), "channel"));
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
