package org.eeoutbox.bench.suite.scale;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.eeoutbox.bench.contenders.BacklogShards;
import org.eeoutbox.bench.kit.Payloads;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.lab.Postgres;
import org.h2.jdbcx.JdbcConnectionPool;
import org.jspecify.annotations.NullMarked;
import org.postgresql.ds.PGConnectionPoolDataSource;

/** New outbox tables in their own schema, and the rows that {@code bin/bench scale} fills them with. */
@NullMarked
final class ScaleTables implements AutoCloseable {

    private static final String COLUMNS = "channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
            + " sequence, content_type, payload, occurred_at";
    private static final String CONTENT = "'application/json', convert_to('" + Payloads.json("a", 1) + "', 'UTF8')";

    private final String name;
    private final JdbcConnectionPool pool;
    private final Schema schema;

    ScaleTables(Postgres postgres, String name) throws SQLException {
        this.name = name;
        PGConnectionPoolDataSource source = postgres.poolSource();
        source.setCurrentSchema(name);
        pool = JdbcConnectionPool.create(source);
        execute("CREATE SCHEMA " + name);
        schema = new Schema(pool, Schema.Mode.CREATE, TableNames.DEFAULT);
        schema.dialect();
    }

    DataSource pool() {
        return pool;
    }

    Schema schema() {
        return schema;
    }

    void addPending(String channel, int events, int aggregates) throws SQLException {
        execute("INSERT INTO outbox_event (" + COLUMNS + ") SELECT " + ordered(channel, "a-", aggregates)
                + series(events));
    }

    /** Each aggregate is held by an earlier event, and has its share of the events waiting behind that. */
    void addBlocked(String channel, int events, int aggregates) throws SQLException {
        execute("INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence,"
                + " previous_sequence, held, since) SELECT '" + channel + "', 'order', 'blocked-' || i, "
                + new BacklogShards("blocked-", aggregates).postgreSql("i") + ", gen_random_uuid(), 1, 0, TRUE, now()"
                + series(aggregates));
        execute("INSERT INTO outbox_waiting (" + COLUMNS + ", reason) SELECT "
                + ordered(channel, "blocked-", aggregates) + ", '" + Waiting.BLOCKED + "'" + series(events));
        execute("UPDATE outbox_shard SET blocked = blocked + 1");
        execute("VACUUM ANALYZE outbox_blocked, outbox_waiting");
    }

    /** All events are due at the same time, which is an SQL expression. */
    void addScheduled(String channel, int events, int aggregates, String due) throws SQLException {
        execute("INSERT INTO outbox_waiting (" + COLUMNS + ", reason, available_at) SELECT '" + channel + "', "
                + ScheduledEvents.SHARD + ", gen_random_uuid(), 'order', 'a-' || i % " + aggregates
                + ", 'order.overdue', 1, NULL, " + CONTENT + ", now(), '" + Waiting.SCHEDULED + "', " + due
                + series(events));
        execute("VACUUM ANALYZE outbox_waiting");
    }

    private static String ordered(String channel, String prefix, int aggregates) {
        return "'" + channel + "', " + new BacklogShards(prefix, aggregates).postgreSql("i")
                + ", gen_random_uuid(), 'order', '"
                + prefix + "' || i % " + aggregates + ", 'order.placed', 1, i / " + aggregates + " + 1, " + CONTENT
                + ", now()";
    }

    private static String series(int rows) {
        return " FROM generate_series(0, " + (rows - 1) + ") i";
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        try {
            execute("DROP SCHEMA " + name + " CASCADE");
        } finally {
            pool.dispose();
        }
    }
}
