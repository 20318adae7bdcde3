package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.EventContent;
import org.h2.jdbcx.JdbcConnectionPool;

/** An H2 outbox with one blocked aggregate. Every text in it contains markup. */
final class Tables {

    static final String MARKUP = "\"'></textarea><x-text a=b>&amp;{{user}}+é✓";
    static final String PAYLOAD = "{\"card\":\"secret-4711\",\"note\":\"</textarea></pre><x-text>\",\"cents\":-5}";
    static final UUID PUBLISHED = new UUID(1, 1);
    static final UUID POISON = new UUID(1, 2);
    static final UUID SUCCESSOR = new UUID(1, 3);

    private final JdbcConnectionPool pool;
    final OperationsDatabase database;

    Tables(String name) {
        pool = JdbcConnectionPool.create("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1", "sa", "");
        database = new OperationsDatabase(pool, new Schema(pool, Schema.Mode.CREATE, TableNames.DEFAULT));
        database.as("creates the tables");
    }

    void reset() {
        ConsoleRoute.names(
                        "event waiting quarantine published blocked audit channel shard inbox consumer subscription rollout")
                .forEach(table -> sql("DELETE FROM outbox_" + table));
        // A version that an earlier test has removed and restored would look like an upgrade.
        sql("UPDATE outbox_schema SET applied_at = NOW() WHERE version > 0");
        sql("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", MARKUP);
        sql("INSERT INTO outbox_shard (channel, shard) VALUES (?, 0)", MARKUP);
        sql("INSERT INTO outbox_inbox (consumer, event_id) VALUES (?, '1')", MARKUP);
        sql(
                "INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence, previous_sequence, held, since)"
                        + " VALUES (?1, ?1, ?1, 0, ?2, 2, 1, TRUE, NOW())",
                MARKUP,
                POISON);
        sql(
                "INSERT INTO outbox_audit (id, at, actor, action, reason, channel, aggregatetype, aggregateid, event_id, detail)"
                        + " VALUES (?2, NOW(), ?1, '<x-text>', ?1, ?1, ?1, ?1, ?2, ?1)",
                MARKUP,
                POISON);
        insert("published", PUBLISHED, "sequence, published_at", "1, NOW()");
        quarantine(POISON, "2");
        insert("waiting", SUCCESSOR, "sequence, reason", "3, 'blocked'");
    }

    /** Lets a running consumer of a local channel have an event's key. */
    void processed(String channel, String consumer, UUID event) {
        sql("MERGE INTO outbox_channel (channel, shards) KEY (channel) VALUES (?, 1)", channel);
        sql("MERGE INTO outbox_shard (channel, shard) KEY (channel, shard) VALUES (?, 0)", channel);
        sql("INSERT INTO outbox_inbox (consumer, event_id) VALUES (?, ?)", consumer, event.toString());
        sql(
                "INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at) VALUES (?, ?, TRUE, NOW())",
                channel,
                consumer);
    }

    /** Registers a running consumer of a local channel, so that it can be paused. */
    void subscribe(String channel, String consumer, boolean parks) {
        sql(
                "INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at) VALUES (?, ?, TRUE, ?, NOW())",
                channel,
                consumer,
                parks);
        // A node reports all its consumers with one time.
        sql("UPDATE outbox_subscription SET seen_at = NOW() WHERE channel = ?", channel);
    }

    /** Turns the blocked aggregate's events into parked ones. */
    void park(String channel, String originalId) {
        ConsoleRoute.names("waiting quarantine published blocked channel shard")
                .forEach(table -> sql("UPDATE outbox_" + table + " SET channel = ?", channel));
        sql(
                "UPDATE outbox_quarantine SET headers = ?",
                ConsoleJson.write(Map.of("ce.id", originalId, "ce.type", "paid")));
    }

    /** Gives the blocked aggregate to a tenant. */
    void assign(String tenant) {
        String headers = ConsoleJson.write(Map.of("outbox_extensions", "outboxtenant", "outboxtenant", tenant));
        ConsoleRoute.names("waiting quarantine published")
                .forEach(table -> sql("UPDATE outbox_" + table + " SET headers = ?", headers));
        ConsoleRoute.names("waiting quarantine published blocked audit")
                .forEach(table -> sql(
                        "UPDATE outbox_" + table + " SET aggregateid = ?",
                        QualifiedId.of(tenant, MARKUP).stored()));
    }

    /** Records that a consumer has missed events of any type. */
    void miss(String consumer, String remedy) {
        sql(
                "INSERT INTO outbox_rollout (channel, consumer, type, remedy, started_at, seen_at, expected_from, missed_until)"
                        + " VALUES (?, ?, '*', ?, NOW(), NOW(), NOW(), NOW())",
                MARKUP,
                consumer,
                remedy);
    }

    /** Lets the poison event wait instead. */
    void postpone(String reason, String kind) {
        sql("DELETE FROM outbox_quarantine");
        insert(
                "waiting",
                POISON,
                "sequence, reason, available_at, error_kind, error",
                "2, '%s', DATEADD(HOUR, 1, NOW()), '%s', 'Some progress.'".formatted(reason, kind));
    }

    /** Adds the rows that a replay of the whole history leaves there. */
    void publishAgain() {
        String columns = "channel, aggregatetype, aggregateid, type, id, shard, position, sequence, schema_version,"
                + " content_type, occurred_at, ";
        sql("UPDATE outbox_published SET published_at = DATEADD(MINUTE, -1, published_at)");
        sql("INSERT INTO outbox_published (" + columns + "published_at) SELECT DISTINCT " + columns
                + "NOW() FROM outbox_published");
    }

    void addPending() {
        insert("event", UUID.randomUUID(), "sequence", "NULL");
    }

    /** As after a pause: the relay has not yet moved them behind the block. */
    void addPendingSuccessors(int count) {
        IntStream.range(4, 4 + count).forEach(i -> insert("event", UUID.randomUUID(), "sequence", "" + i));
    }

    void schedule(String due) {
        insert("waiting", UUID.randomUUID(), "reason, available_at", "'scheduled', '" + due + "'");
        sql("UPDATE outbox_waiting SET shard = -1 WHERE reason = 'scheduled'");
    }

    void quarantineUnordered(int count) {
        IntStream.range(0, count).forEach(i -> quarantine(UUID.randomUUID(), "NULL"));
    }

    private void quarantine(UUID id, String sequence) {
        insert(
                "quarantine",
                id,
                "sequence, quarantined_at, attempts, error_kind, error",
                sequence + ", NOW(), 5, ?1, ?1");
    }

    private void insert(String table, UUID id, String columns, String values) {
        sql(
                """
                INSERT INTO outbox_%s (channel, aggregatetype, aggregateid, type, id, payload, headers, shard, position,
                    schema_version, content_type, occurred_at, %s)
                VALUES (?1, ?1, ?1, ?1, ?2, ?3, ?4, 0, NEXT VALUE FOR outbox_position, 1, 'application/json;a="<x-text>"', NOW(), %s)
                """.formatted(table, columns, values),
                MARKUP,
                id,
                PAYLOAD.getBytes(UTF_8),
                ConsoleJson.write(Map.of("note", MARKUP)));
    }

    EventContent poison() {
        return database.as("test").content(POISON).orElseThrow();
    }

    /** The actions audited since the reset. */
    List<String> audited() {
        return sql("SELECT action FROM outbox_audit WHERE actor = 'operator' ORDER BY at");
    }

    /** Returns the first column, if any. */
    List<String> sql(String sql, Object... values) {
        try (Connection connection = pool.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            List<String> column = new ArrayList<>();
            if (statement.execute()) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    column.add(rows.getString(1));
                }
            }
            return column;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
