package org.eeoutbox.jpa.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.schema.Migrations;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which tables capture, relay and inbox use when connections switch schemas, as with a schema per tenant.
 * Capture and relay must agree, so both name the schema in which the tables were found at startup. The inbox follows
 * the connection, because its keys may be stored with the tenant.
 */
@NullMarked
record TableRouting(String home, SqlContext relay, SqlContext capture, SqlContext inbox, TableNames captureNames) {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    static TableRouting of(Connection connection, Dialect dialect, TableNames names, Set<String> channels)
            throws SQLException {
        SqlContext configured = new SqlContext(dialect, names);
        if (names.schema() != null) {
            return new TableRouting(names.schema(), configured, configured, configured, names);
        }
        String home = dialect.schemaOf(connection, names.value("outbox_event"));
        // A schema whose name cannot be quoted, or that has only some of the tables, cannot be named in statements.
        TableNames qualified = names.inSchema(home).orElse(null);
        SqlContext relay = qualified != null
                        && new Migrations(connection, dialect, qualified)
                                .check(false, "")
                                .isEmpty()
                ? new SqlContext(dialect, qualified)
                : configured;
        Map<String, List<String>> others = channels.isEmpty() ? Map.of() : others(connection, dialect, names, home);
        // Events that a tenant's own relay publishes must keep going to that tenant's tables.
        if (others.values().stream()
                .anyMatch(served -> relay.equals(configured) || !Collections.disjoint(served, channels))) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-132 The schemas " + others.keySet() + " have outboxes too. Events are stored in the"
                            + " connection's current schema, but this application publishes only those in '" + home
                            + "'. Run a relay for every schema, or set " + TableNames.SCHEMA_KEY
                            + " to use one outbox.");
            return new TableRouting(home, relay, configured, configured, names);
        }
        if (others.containsValue(List.of())) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-131 Some of the schemas " + others.keySet() + " have outbox tables that no relay serves."
                            + " New events are stored in '" + home + "'; rows in those tables are neither published nor"
                            + " removed. See \"Schema per tenant\" in docs/topics/databases.md.");
        }
        return new TableRouting(
                home, relay, relay, configured, qualified == null || relay.equals(configured) ? names : qualified);
    }

    /** The other readable outboxes in the database, each with the channels that were registered there. */
    private static Map<String, List<String>> others(
            Connection connection, Dialect dialect, TableNames names, String home) throws SQLException {
        Sql sql = Sql.verbatim(connection);
        Map<String, List<String>> others = new TreeMap<>();
        for (String schema : dialect.schemasWith(sql, names.value("outbox_channel"))) {
            try {
                Optional<String> query =
                        names.inSchema(schema).map(there -> dialect.text(there, "SELECT channel FROM outbox_channel"));
                others.put(schema, query.isPresent() ? sql.strings(query.get()) : List.of());
            } catch (SQLException e) {
                LOG.log(System.Logger.Level.DEBUG, "Cannot read the outbox in the schema " + schema, e);
            }
        }
        others.remove(home);
        return others;
    }
}
