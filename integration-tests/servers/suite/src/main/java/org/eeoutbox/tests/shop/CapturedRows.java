package org.eeoutbox.tests.shop;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import java.nio.charset.StandardCharsets;
import java.sql.Blob;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.tests.TestDatabase;
import org.junit.jupiter.api.BeforeEach;

/** Empties the tables before each test of capture, and reads them by JDBC. */
abstract class CapturedRows {

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    DataSource dataSource;

    @BeforeEach
    void emptyTables() throws SQLException {
        Shops.createTable(dataSource);
        TestDatabase.empty(dataSource, "purchase_order", "outbox_event", "outbox_waiting", "outbox_aggregate");
    }

    record Row(
            String id,
            String aggregateId,
            String type,
            Long sequence,
            long position,
            String payload,
            int version,
            int shard) {}

    void assertNothing() throws SQLException {
        assertThat(rows()).isEmpty();
        assertThat(orders()).isEmpty();
        assertThat(value("SELECT MAX(last_sequence) FROM outbox_aggregate")).isNull();
    }

    Row onlyRow() throws SQLException {
        assertThat(rows()).hasSize(1);
        return rows().get(0);
    }

    List<Row> rows() throws SQLException {
        List<Row> rows = new ArrayList<>();
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT e.*, " + TestDatabase.uuidText("id")
                        + " AS id_text FROM outbox_event e ORDER BY position")) {
            while (row.next()) {
                byte[] payload = row.getBytes("payload");
                rows.add(new Row(
                        row.getString("id_text"),
                        row.getString("aggregateid"),
                        row.getString("type"),
                        row.getObject("sequence", Long.class),
                        row.getLong("position"),
                        payload == null ? null : new String(payload, StandardCharsets.UTF_8),
                        row.getInt("schema_version"),
                        row.getInt("shard")));
            }
        }
        return rows;
    }

    List<String> orders() throws SQLException {
        List<String> ids = new ArrayList<>();
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT id FROM purchase_order ORDER BY id")) {
            while (row.next()) {
                ids.add(row.getString(1));
            }
        }
        return ids;
    }

    Object value(String sql) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            Object value = row.next() ? row.getObject(1) : null;
            return value instanceof Blob ? row.getBytes(1) : value;
        }
    }

    /** The statement by which PostgreSQL got the one event of a transaction. */
    String insertOf(Runnable transaction) throws SQLException {
        execute("ALTER TABLE outbox_event ADD written_by text DEFAULT current_query()");
        try {
            transaction.run();
            return (String) value("SELECT written_by FROM outbox_event");
        } finally {
            execute("ALTER TABLE outbox_event DROP written_by");
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
