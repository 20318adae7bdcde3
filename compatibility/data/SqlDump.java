package org.eeoutbox.jpa.capture;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** What a database holds beyond the DDL scripts, as statements that JDBC can run. Only a stack trace spans lines. */
final class SqlDump {

    private static final List<String> TABLES = List.of(
            "schema", "channel", "shard", "aggregate", "event", "waiting", "blocked", "quarantine", "published",
            "audit", "inbox", "inbox_sequence");

    private final String database;
    private final Statement statement;
    private final List<String> lines = new ArrayList<>();

    private SqlDump(String database, Statement statement) {
        this.database = database;
        this.statement = statement;
    }

    static List<String> of(String database, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            SqlDump dump = new SqlDump(database, statement);
            dump.lines.add("-- Written by compatibility/data/record on " + LocalDate.now(ZoneOffset.UTC) + ". Do not edit.");
            if (database.equals("postgresql")) {
                dump.partitions();
            }
            dump.lines.add("DELETE FROM outbox_schema;");
            for (String table : TABLES) {
                dump.rows("outbox_" + table);
            }
            if (dump.hasVersion(6)) {
                dump.rows("outbox_consumer");
            }
            if (dump.hasVersion(7)) {
                dump.rows("outbox_subscription");
            }
            if (dump.hasVersion(8)) {
                dump.rows("outbox_rollout");
                dump.rows("outbox_served");
                dump.rows("outbox_node");
                dump.rows("outbox_call");
            }
            if (dump.hasVersion(9)) {
                dump.rows("outbox_report");
            }
            if (dump.hasVersion(10)) {
                dump.rows("outbox_node_consumer");
            }
            // MySQL has no sequence: AUTO_INCREMENT continues above the rows that were inserted.
            if (!database.equals("mysql")) {
                dump.position();
            }
            return dump.lines;
        }
    }

    private boolean hasVersion(int version) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT 1 FROM outbox_schema WHERE version = " + version)) {
            return row.next();
        }
    }

    private void partitions() throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT relname, pg_get_expr(relpartbound, oid) FROM pg_class"
                + " WHERE relkind = 'r' AND relname LIKE 'outbox_published_p%' ORDER BY 1")) {
            while (row.next()) {
                lines.add("CREATE TABLE " + row.getString(1) + " PARTITION OF outbox_published " + row.getString(2) + ";");
                lines.add("ALTER TABLE " + row.getString(1) + " REPLICA IDENTITY FULL;");
            }
        }
    }

    private void rows(String table) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT * FROM " + table)) {
            while (row.next()) {
                List<String> values = new ArrayList<>();
                for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                    values.add(literal(row, i));
                }
                lines.add("INSERT INTO " + table + " VALUES (" + String.join(", ", values) + ");");
            }
        }
    }

    private String literal(ResultSet row, int column) throws SQLException {
        Object value = row.getObject(column);
        if (value == null || value instanceof Number || value instanceof Boolean) {
            return String.valueOf(value).toUpperCase(Locale.ROOT);
        }
        if (value instanceof byte[] || row.getMetaData().getColumnName(column).equalsIgnoreCase("payload")) {
            return (database.equals("postgresql") ? "'\\x" : "X'") + HexFormat.of().formatHex(row.getBytes(column)) + "'";
        }
        String text = row.getString(column).replace("'", "''");
        return "'" + (List.of("mariadb", "mysql").contains(database) ? text.replace("\\", "\\\\") : text) + "'";
    }

    private void position() throws SQLException {
        String next = database.equals("postgresql") ? "nextval('outbox_position')" : "NEXT VALUE FOR outbox_position";
        try (ResultSet row = statement.executeQuery("SELECT " + next)) {
            row.next();
            lines.add("ALTER SEQUENCE outbox_position RESTART WITH " + row.getLong(1) + ";");
        }
    }
}
