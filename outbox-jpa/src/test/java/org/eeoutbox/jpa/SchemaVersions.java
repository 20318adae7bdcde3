package org.eeoutbox.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.TableNames;

/** Takes tables back to an older schema version. */
public final class SchemaVersions {

    private SchemaVersions() {}

    /** Removes what v3.sql and the later scripts add. */
    public static void undoThird(DataSource source, TableNames names) throws SQLException {
        undoFifth(source, names);
        try (Connection connection = source.getConnection()) {
            Dialect dialect = Dialect.of(connection);
            Sql sql = new Sql(connection, dialect, text -> dialect.text(names, text), 0);
            List<String> indexes = dialect.name().equals("postgresql")
                    ? List.of("outbox_published_lookup", "outbox_published_default_id", "outbox_published_default_agg")
                    : List.of("outbox_published_id", "outbox_published_aggregate");
            for (String index : indexes) {
                dropIndex(connection, names, index, "outbox_published");
            }
            sql.execute("ALTER TABLE outbox_aggregate DROP COLUMN idle_sequence");
            sql.execute("ALTER TABLE outbox_aggregate DROP COLUMN idle_since");
            sql.execute("DELETE FROM outbox_schema WHERE version NOT IN (1, 2)");
        }
    }

    /** Removes what v7.sql and the later scripts add. */
    private static void undoSeventh(DataSource source, TableNames names) throws SQLException {
        try (Connection connection = source.getConnection()) {
            Dialect dialect = Dialect.of(connection);
            Sql sql = new Sql(connection, dialect, text -> dialect.text(names, text), 0);
            for (String column :
                    List.of("done", "event_type", "event_sequence", "reprocess_id", "reprocess_consumer")) {
                sql.execute("ALTER TABLE outbox_audit DROP COLUMN " + column);
            }
            sql.execute("ALTER TABLE outbox_consumer DROP COLUMN types");
            sql.execute("ALTER TABLE outbox_consumer DROP COLUMN types_seen_at");
            sql.execute("ALTER TABLE outbox_waiting DROP COLUMN failed_consumer");
            sql.execute("ALTER TABLE outbox_quarantine DROP COLUMN failed_consumer");
            for (String column : List.of("catch_up_since", "catch_up_by", "catch_up_options")) {
                sql.execute("ALTER TABLE outbox_channel DROP COLUMN " + column);
            }
            sql.execute("DROP TABLE outbox_subscription");
            sql.execute("DROP TABLE outbox_rollout");
            sql.execute("DROP TABLE outbox_served");
            sql.execute("DROP TABLE outbox_node");
            sql.execute("DROP TABLE outbox_call");
            sql.execute("DROP TABLE outbox_report");
            sql.execute("DROP TABLE outbox_node_consumer");
            sql.execute("DELETE FROM outbox_schema WHERE version >= 7");
        }
    }

    /** Removes what v6.sql and the later scripts add. */
    public static void undoSixth(DataSource source, TableNames names) throws SQLException {
        undoSeventh(source, names);
        try (Connection connection = source.getConnection()) {
            Dialect dialect = Dialect.of(connection);
            Sql sql = new Sql(connection, dialect, text -> dialect.text(names, text), 0);
            sql.execute("DROP TABLE outbox_consumer");
            dropIndex(connection, names, "outbox_audit_origin_id", "outbox_audit");
            sql.execute("ALTER TABLE outbox_audit DROP COLUMN origin_id");
            sql.execute("ALTER TABLE outbox_waiting DROP COLUMN stack_trace");
            sql.execute("ALTER TABLE outbox_quarantine DROP COLUMN stack_trace");
            sql.execute("DELETE FROM outbox_schema WHERE version = 6");
        }
    }

    /** Removes what v5.sql and the later scripts add. */
    public static void undoFifth(DataSource source, TableNames names) throws SQLException {
        undoSixth(source, names);
        try (Connection connection = source.getConnection()) {
            Dialect dialect = Dialect.of(connection);
            Sql sql = new Sql(connection, dialect, text -> dialect.text(names, text), 0);
            dropIndex(connection, names, "outbox_audit_origin", "outbox_audit");
            if (dialect.indexesParkedCopies(sql)) {
                dropIndex(connection, names, "outbox_event_parked", "outbox_event");
            }
            for (String column : List.of("copy_sequence", "origin_source", "origin_sequence")) {
                sql.execute("ALTER TABLE outbox_audit DROP COLUMN " + column);
            }
            sql.execute("DELETE FROM outbox_schema WHERE version = 5");
        }
    }

    private static void dropIndex(Connection connection, TableNames names, String index, String table)
            throws SQLException {
        Dialect dialect = Dialect.of(connection);
        String target = Set.of("mariadb", "mysql").contains(dialect.name())
                ? "`" + names.value(index) + "` ON " + dialect.text(names, table)
                : names.in(index);
        Sql.verbatim(connection).execute("DROP INDEX " + target);
    }
}
