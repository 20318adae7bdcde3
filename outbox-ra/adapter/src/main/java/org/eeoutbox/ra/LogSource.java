package org.eeoutbox.ra;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;

/**
 * What has to be there before the log can be followed: a database that writes what is needed, a publication of the
 * events' table, and a slot that is neither lost nor older than the publication. What is missing is made, if the role
 * may; otherwise the error holds the SQL to run. Used by one thread, with one connection until {@link #close}; {@link
 * #connect} and {@link #abort} are for others too.
 */
final class LogSource implements AutoCloseable {

    private static final String NOT_ALLOWED = "42501";
    private static final String IN_USE = "55006";

    /** Another node was quicker: it uses the thing, or has made or removed it. */
    private static final Set<String> OVERTAKEN = Set.of(IN_USE, "42710", "23505", "42704");

    private static final int FAIL_OVER_SLOTS = 17;

    private static final String NOT_FREE = "55P03";

    /** A slot has to wait for all transactions that are writing, on the whole server. */
    private static final String PATIENCE = "SET lock_timeout = '10s'";

    /**
     * Stands for the table's entry in a publication that has all of its inserts; parameters are the publication, the table
     * and its schema, or "" for the role's own. No row if there is none; another text if anything was made anew or altered.
     */
    static final String ENTRY = """
            SELECT concat_ws(' ', c.oid, p.oid, p.xmin, r.oid, n.oid) FROM pg_publication p
              JOIN pg_class c ON p.pubname = ? AND c.relname = ?
              JOIN pg_namespace h ON h.oid = c.relnamespace AND h.nspname = COALESCE(NULLIF(?, ''), current_schema())
              LEFT JOIN pg_publication_rel r ON r.prpubid = p.oid AND r.prrelid = c.oid
              LEFT JOIN pg_publication_namespace n ON n.pnpubid = p.oid AND n.pnnspid = c.relnamespace
             WHERE p.pubinsert AND (p.puballtables OR r.oid IS NOT NULL OR n.oid IS NOT NULL)
               AND r.prqual IS NULL AND r.prattrs IS NULL""";

    /**
     * What was found.
     *
     * @param table the events' table, by its object id
     * @param entry see {@link #ENTRY}
     * @param writers a number above those of all transactions that were writing then; 0 if the slot is busy
     */
    record Found(long table, String entry, Slot slot, long writers) {}

    /**
     * How the slot stands.
     *
     * @param fresh whether it was made just now, so that the log tells of nothing older
     * @param busy whether another session reads from it
     * @param passed whether it has passed all changes of the publication, and whoever was writing when they were made, so
     *     that it leaves nothing out from here on
     */
    record Slot(boolean fresh, boolean busy, boolean passed) {

        private static final Slot FRESH = new Slot(true, false, true);
        private static final Slot BUSY = new Slot(false, true, true);
    }

    private final LogSettings settings;
    private volatile Connection connection;
    private volatile boolean aborted;

    LogSource(LogSettings settings) {
        this.settings = settings;
    }

    Connection connect() throws SQLException {
        return LogStream.connect(settings, LogStream.properties(settings));
    }

    private Connection open() throws SQLException {
        if (connection == null) {
            connection = connect();
            if (aborted) {
                abort();
            }
        }
        return connection;
    }

    /** Ends whatever is being asked, and everything that will be, with an error. */
    void abort() {
        aborted = true;
        LogStream.abort(connection);
    }

    @Override
    public void close() {
        LogStream.abort(connection);
        connection = null;
    }

    /** Looks at everything and makes what is missing. */
    Found prepare() throws SQLException, LogTroubleException {
        try (Statement statement = open().createStatement()) {
            checkDatabase(statement);
            Table table;
            boolean published;
            try {
                checkStandbys(statement);
                table = table();
                published = publish(table);
            } catch (LogTroubleException e) {
                abandonSlot(e.getMessage());
                throw e;
            }
            String entry = entry();
            // Last, and nothing is asked after it was made anew: who fails then does not know what it has missed.
            Slot slot = slot(table, published);
            return new Found(table.id(), entry, slot, slot.busy() || slot.fresh() ? 0 : writers(statement));
        }
    }

    /** Makes the slot anew, because it can never give what it should. What it would have told is in the table. */
    void renew() throws SQLException, LogTroubleException {
        open();
        drop();
        create();
    }

    /** How much of its log the server keeps for the slot while this node does not follow it. */
    LogState standing(LogState.Phase phase, String message) {
        String sql = "SELECT wal_status, CAST(pg_current_wal_lsn() - confirmed_flush_lsn AS bigint),"
                + " CAST(pg_current_wal_lsn() - restart_lsn AS bigint) FROM pg_replication_slots"
                + " WHERE slot_name = ? AND restart_lsn IS NOT NULL";
        try (PreparedStatement query = open().prepareStatement(sql)) {
            query.setString(1, settings.slot());
            ResultSet row = query.executeQuery();
            if (row.next()) {
                return new LogState(phase, message, false, row.getString(1), row.getLong(2), row.getLong(3), -1);
            }
        } catch (SQLException e) {
            // Then it is not known, and there is worse trouble, which is told anyway.
        }
        return LogState.of(phase, message);
    }

    private void checkDatabase(Statement statement) throws SQLException, LogTroubleException {
        try (ResultSet row = statement.executeQuery(
                "SELECT current_setting('server_encoding'), current_setting('wal_level'), pg_is_in_recovery()")) {
            row.next();
            if (!row.getString(1).equals("UTF8")) {
                throw new LogTroubleException("The database's encoding is " + row.getString(1)
                        + "; CDC requires UTF8. Use polling, or another database.");
            }
            if (!row.getString(2).equals("logical")) {
                throw new LogTroubleException("The server's wal_level is '" + row.getString(2)
                        + "'. Run: ALTER SYSTEM SET wal_level = 'logical'; and restart the server.");
            }
            if (row.getBoolean(3)) {
                throw new LogTroubleException(
                        "'" + LogSettings.URL_KEY + "' points to a standby server. Use the primary's URL.");
            }
        }
    }

    private static void checkStandbys(Statement statement) throws SQLException, LogTroubleException {
        try (ResultSet row = statement.executeQuery("SHOW synchronous_standby_names")) {
            row.next();
            if (takesAnybodyForAStandby(row.getString(1))) {
                throw new LogTroubleException("The server's synchronous_standby_names is '" + row.getString(1)
                        + "': it would treat the adapter as a standby, and commits would wait for it. Name the "
                        + "standbys there.");
            }
        }
    }

    /** By its synchronous_standby_names. */
    static boolean takesAnybodyForAStandby(String names) {
        return names.contains("*");
    }

    /** With its schema in the name, and quoted. */
    private record Table(long id, String name) {}

    private Table table() throws SQLException, LogTroubleException {
        String sql = "SELECT c.oid, quote_ident(n.nspname) || '.' || quote_ident(c.relname) FROM pg_class c"
                + " JOIN pg_namespace n ON n.oid = c.relnamespace WHERE c.relname = ? AND n.nspname ="
                + " COALESCE(NULLIF(?, ''), current_schema())";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setString(1, settings.table());
            query.setString(2, settings.schema());
            ResultSet row = query.executeQuery();
            if (row.next()) {
                return new Table(row.getLong(1), row.getString(2));
            }
        }
        throw new LogTroubleException("There is no table '" + settings.table() + "' in "
                + (settings.schema().isEmpty() ? "the role's schema" : "schema '" + settings.schema() + "'")
                + ". Run the outbox's DDL, or correct 'outbox.table.schema' and 'outbox.table.prefix'.");
    }

    /** The advised statements keep a publication's other tables and operations, but they do widen it. */
    private static final String IF_SHARED = " Its other subscribers would then get more than before; if it has any,"
            + " set 'outbox.cdc.publication' to a new name instead.";

    /** Whether the publication had to be made or widened. */
    private boolean publish(Table events) throws SQLException, LogTroubleException {
        String table = events.name();
        String sql = "SELECT p.pubinsert, t.tablename IS NOT NULL,"
                + " EXISTS (SELECT 1 FROM pg_publication_rel r WHERE r.prpubid = p.oid AND r.prrelid = ?"
                + " AND (r.prqual IS NOT NULL OR r.prattrs IS NOT NULL)),"
                + " concat_ws(', ', 'insert', CASE WHEN p.pubupdate THEN 'update' END,"
                + " CASE WHEN p.pubdelete THEN 'delete' END, CASE WHEN p.pubtruncate THEN 'truncate' END)"
                + " FROM pg_publication p"
                + " LEFT JOIN pg_publication_tables t ON t.pubname = p.pubname AND"
                + " quote_ident(t.schemaname) || '.' || quote_ident(t.tablename) = ? WHERE p.pubname = ?";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setLong(1, events.id());
            query.setString(2, table);
            query.setString(3, settings.publication());
            ResultSet row = query.executeQuery();
            if (!row.next()) {
                return change(
                        "CREATE PUBLICATION " + settings.publication() + " FOR TABLE " + table
                                + " WITH (publish = 'insert')",
                        "There is no publication '" + settings.publication() + "'");
            }
            if (!row.getBoolean(1)) {
                throw new LogTroubleException(
                        "Publication '" + settings.publication() + "' excludes inserts. Run: ALTER PUBLICATION "
                                + settings.publication() + " SET (publish = '" + row.getString(4) + "');" + IF_SHARED);
            }
            if (row.getBoolean(3)) {
                throw new LogTroubleException("Publication '" + settings.publication()
                        + "' excludes rows or columns of "
                        + table + ". Run: BEGIN; ALTER PUBLICATION " + settings.publication() + " DROP TABLE " + table
                        + "; ALTER PUBLICATION " + settings.publication() + " ADD TABLE " + table + "; COMMIT;"
                        + IF_SHARED);
            }
            if (!row.getBoolean(2)) {
                return change(
                        "ALTER PUBLICATION " + settings.publication() + " ADD TABLE " + table,
                        "Publication '" + settings.publication() + "' does not include " + table);
            }
            return false;
        }
    }

    /** Another transaction's number, since snapshots only know of those that have ended. */
    private static long writers(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT CAST(CAST(pg_current_xact_id() AS text) AS bigint)")) {
            row.next();
            return row.getLong(1);
        }
    }

    private String entry() throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(ENTRY)) {
            query.setString(1, settings.publication());
            query.setString(2, settings.table());
            query.setString(3, settings.schema());
            ResultSet row = query.executeQuery();
            return row.next() ? row.getString(1) : "";
        }
    }

    /**
     * What is older than the slot's oldest transaction has been passed. That one may be older than need be, if another slot
     * stands further back.
     */
    private static final String SLOT = """
            SELECT plugin, database = current_database(), wal_status, active, NOT EXISTS (
                SELECT 1 FROM pg_publication p
                  LEFT JOIN pg_publication_rel r ON r.prpubid = p.oid AND r.prrelid = ?
                  LEFT JOIN pg_publication_namespace n ON n.pnpubid = p.oid
                 WHERE p.pubname = ? AND (age(p.xmin) BETWEEN 0 AND age(catalog_xmin)
                    OR age(r.xmin) BETWEEN 0 AND age(catalog_xmin) OR age(n.xmin) BETWEEN 0 AND age(catalog_xmin)))
              FROM pg_replication_slots WHERE slot_name = ?""";

    private Slot slot(Table events, boolean publishedNow) throws SQLException, LogTroubleException {
        try (PreparedStatement query = connection.prepareStatement(SLOT)) {
            query.setLong(1, events.id());
            query.setString(2, settings.publication());
            query.setString(3, settings.slot());
            ResultSet row = query.executeQuery();
            if (!row.next()) {
                return create();
            }
            if (!"pgoutput".equals(row.getString(1)) || !row.getBoolean(2)) {
                throw new LogTroubleException("Slot '" + settings.slot()
                        + "' belongs to another plugin or database. Set 'outbox.cdc.slot' to another name.");
            }
            // A slot cannot follow a publication that is younger: PostgreSQL looks it up as of the slot's position.
            if (row.getBoolean(4)) {
                return Slot.BUSY;
            }
            if (publishedNow || "lost".equals(row.getString(3))) {
                drop();
                return create();
            }
            return new Slot(false, false, row.getBoolean(5));
        }
    }

    private Slot create() throws SQLException, LogTroubleException {
        String more = connection.getMetaData().getDatabaseMajorVersion() >= FAIL_OVER_SLOTS ? ", failover => true" : "";
        try (Statement statement = connection.createStatement()) {
            statement.execute(PATIENCE);
            boolean own = change(
                    "SELECT pg_create_logical_replication_slot('" + settings.slot() + "', 'pgoutput'" + more + ")",
                    "There is no slot '" + settings.slot() + "', or it was lost");
            return own ? Slot.FRESH : Slot.BUSY;
        } catch (SQLException e) {
            if (!NOT_FREE.equals(e.getSQLState())) {
                // The server may go on to make it, also when nobody waits for that any more.
                throw new LogTroubleException("Slot '" + settings.slot() + "' could not be created: " + e.getMessage());
            }
            throw new LogTroubleException("Slot '" + settings.slot()
                    + "' cannot be created while a writing transaction is open in any database of the server. "
                    + "Find it in pg_stat_activity or pg_prepared_xacts.");
        }
    }

    private void drop() throws SQLException, LogTroubleException {
        change(
                "SELECT pg_drop_replication_slot('" + settings.slot() + "')",
                "Slot '" + settings.slot() + "' is lost, or older than its publication");
    }

    /** Nobody can follow it until a person has mended what is wrong, and it would keep the log for nothing until then. */
    private void abandonSlot(String why) throws SQLException, LogTroubleException {
        if (settings.create()) {
            change(
                    "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = '"
                            + settings.slot() + "' AND plugin = 'pgoutput' AND database = current_database()"
                            + " AND NOT active",
                    why + " Slot '" + settings.slot() + "' is unusable until then");
        }
    }

    /** Whether it was this node that has changed it. */
    private boolean change(String sql, String why) throws SQLException, LogTroubleException {
        if (!settings.create()) {
            throw new LogTroubleException(why + ", and 'outbox.cdc.create' is false. Run: " + sql + ";");
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return true;
        } catch (SQLException e) {
            if (NOT_ALLOWED.equals(e.getSQLState())) {
                throw new LogTroubleException(
                        why + ", and role '" + connection.getMetaData().getUserName()
                                + "' lacks the privilege to fix that. As a privileged role, run: " + sql + ";");
            }
            if (!OVERTAKEN.contains(e.getSQLState())) {
                throw e;
            }
            return false;
        }
    }

    static boolean isInUse(SQLException e) {
        return IN_USE.equals(e.getSQLState());
    }
}
