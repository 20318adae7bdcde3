package org.eeoutbox.jpa.schema;

import static java.util.stream.Collectors.joining;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * Compares the rows of {@code outbox_schema} with those that the scripts have inserted. A dump without data loses them, and
 * later scripts then add only their own.
 *
 * @param version that of the tables: the highest in the rows, or else the one that their structure shows; 0 without tables
 * @param lost whether the table exists but records no version
 * @param inserts the statements that restore the missing rows
 */
public record VersionRows(int version, boolean lost, List<String> inserts) {

    /** The version whose script inserts the rows of the {@link SequenceFloor}. */
    private static final int WITH_FLOORS = 3;

    /** A table or index that a version adds. Version 4 has one only on PostgreSQL, and changes nothing elsewhere. */
    private record Marker(int version, String relation) {}

    private static final List<Marker> MARKERS = List.of(
            new Marker(6, "outbox_audit_origin_id"),
            new Marker(5, "outbox_audit_origin"),
            new Marker(4, "outbox_published_lookup"),
            new Marker(3, "outbox_published_aggregate"),
            new Marker(2, "outbox_inbox_sequence"));

    public static VersionRows read(Connection connection, Scripts scripts) throws SQLException {
        SchemaDialect dialect = scripts.dialect();
        Names names = scripts.names();
        if (!dialect.exists(connection, names, "outbox_schema")) {
            return new VersionRows(0, false, List.of());
        }
        Sql sql = Sql.verbatim(connection);
        int structure = scripts.installed(connection) > 0 ? 0 : versionOfStructure(sql, dialect, names);
        // Read after the structure, so that the scripts that another node is running do not look like lost rows.
        List<Integer> rows = sql.list(row -> row.getInt(1), dialect.text(names, "SELECT version FROM outbox_schema"));
        boolean lost = rows.stream().noneMatch(row -> row > 0);
        int version = lost ? structure : Collections.max(rows);

        List<String> inserts = new ArrayList<>();
        String absent = IntStream.rangeClosed(1, Math.min(version, scripts.latest()))
                .filter(each -> !rows.contains(each))
                .mapToObj(each -> "(" + each + ")")
                .collect(joining(", "));
        if (!absent.isEmpty()) {
            inserts.add(dialect.definition(names, "INSERT INTO outbox_schema (version) VALUES ") + absent);
        }
        if (version >= WITH_FLOORS && rows.stream().noneMatch(row -> row < 0)) {
            scripts.statements(WITH_FLOORS).stream()
                    .filter(statement -> statement.contains("(version, applied_at)"))
                    .forEach(inserts::add);
        }
        return new VersionRows(version, lost, List.copyOf(inserts));
    }

    /** Looks only at what the application's role can see in the catalog. MySQL hides version 7's new table from it. */
    private static int versionOfStructure(Sql sql, SchemaDialect dialect, Names names) throws SQLException {
        if (hasColumn(sql, dialect, names, "outbox_waiting", "failed_consumer")) {
            if (hasColumn(sql, dialect, names, "outbox_channel", "catch_up_options")) {
                return 11;
            }
            if (dialect.exists(sql.connection(), names, "outbox_report")) {
                return dialect.exists(sql.connection(), names, "outbox_node_consumer") ? 10 : 9;
            }
            return dialect.exists(sql.connection(), names, "outbox_call") ? 8 : 7;
        }
        for (Marker marker : MARKERS) {
            if (dialect.exists(sql.connection(), names, marker.relation())) {
                return marker.version();
            }
        }
        return 1;
    }

    private static boolean hasColumn(Sql sql, SchemaDialect dialect, Names names, String table, String column)
            throws SQLException {
        if (!dialect.exists(sql.connection(), names, table)) {
            return false;
        }
        String name = names.value(table);
        String schema = names.schema();
        return sql.exists(
                "SELECT 1 FROM information_schema.columns"
                        + " WHERE table_schema = ? AND table_name IN (?, ?) AND column_name IN (?, ?)",
                schema == null ? dialect.schemaOf(sql.connection(), name) : schema,
                name,
                names.areQuoted() ? name : name.toUpperCase(Locale.ROOT),
                column,
                column.toUpperCase(Locale.ROOT));
    }

    /** What is wrong; empty if no row is missing. */
    public Optional<String> problem(Names names) {
        return inserts.isEmpty()
                ? Optional.empty()
                : Optional.of("The outbox tables exist, with schema version " + version + ", but "
                        + names.in("outbox_schema") + (lost ? " records no version" : " lacks some of its rows")
                        + ". That happens when the tables are created from a dump without rows, or when all tables"
                        + " are emptied.");
    }

    public String fix() {
        return "Run 'outboxctl schema migrate' as the owner of the schema, which restores the rows, or add this to the"
                + " migration that holds the dump: " + statements();
    }

    /** The inserts as a script of one line. */
    public String statements() {
        return String.join("; ", inserts) + ";";
    }
}
