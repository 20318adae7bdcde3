package org.eeoutbox.bench.suite.brokers;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.eeoutbox.bench.contenders.BacklogShards;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.spi.OutboxStore;
import org.h2.jdbcx.JdbcConnectionPool;

/** Pending events in PostgreSQL: orders of about 1 KB of JSON, spread evenly over the aggregates. */
final class Backlog implements AutoCloseable {

    static final String CHANNEL = Broker.QUEUE;
    static final int AGGREGATES = 1_000;
    static final int SHARDS = 8;

    private static final String INSERT = """
            INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,
                sequence, content_type, occurred_at, payload)
            SELECT ?, @shard, gen_random_uuid(), 'order', 'order-' || i % aggregates, 'order.changed', 1,
                i / aggregates + 1, 'application/json', now(),
                convert_to('{"order":' || i % aggregates || ',"customer":"' || md5(i::text)
                    || '","currency":"EUR","lines":[' || lines || ']}', 'UTF8')
            FROM (SELECT ? AS aggregates, string_agg('{"sku":"' || md5(n::text) || '","name":"Espresso cup ' || n
                    || '","quantity":' || n || ',"price":12.95}', ',') AS lines FROM generate_series(1, 10) n) common,
                generate_series(?, ?) i
            """.replace("@shard", new BacklogShards("order-", AGGREGATES).postgreSql("i"));

    private final JdbcConnectionPool pool;
    private final Schema schema;
    private int appended;

    Backlog(Postgres postgres) throws SQLException {
        pool = JdbcConnectionPool.create(postgres.poolSource());
        schema = new Schema(pool, Schema.Mode.CREATE, TableNames.DEFAULT);
        schema.dialect();
    }

    /** The relay's store, which moves published events to the history. */
    OutboxStore store() {
        return new JdbcOutboxStore(pool, schema, SHARDS, true);
    }

    Connection connect() throws SQLException {
        return pool.getConnection();
    }

    /** Replaces all events, and leaves the database no deferred work. */
    void reset(int events) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("TRUNCATE outbox_event, outbox_published");
            appended = 0;
            append(events);
            statement.execute("VACUUM ANALYZE outbox_event");
            statement.execute("CHECKPOINT");
        }
    }

    void append(int events) throws SQLException {
        try (Connection connection = connect();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setString(1, CHANNEL);
            insert.setInt(2, AGGREGATES);
            insert.setInt(3, appended);
            insert.setInt(4, appended + events - 1);
            appended += insert.executeUpdate();
        }
    }

    long pending() throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT count(*) FROM outbox_event")) {
            row.next();
            return row.getLong(1);
        }
    }

    @Override
    public void close() {
        pool.dispose();
    }
}
