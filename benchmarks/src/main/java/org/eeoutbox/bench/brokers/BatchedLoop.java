package org.eeoutbox.bench.brokers;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The baseline: one thread selects a batch, sends it, waits for the broker and deletes it. No locks or history. */
record BatchedLoop(Backlog backlog, Broker broker) {

    /** The relay's default. */
    static final int BATCH = 1_000;

    private static final String SELECT = "SELECT position, id, aggregatetype, aggregateid, type, schema_version,"
            + " sequence, occurred_at, payload FROM outbox_event WHERE channel = ? AND shard = ?"
            + " ORDER BY position LIMIT " + BATCH;
    private static final String DELETE =
            "DELETE FROM outbox_event WHERE channel = ? AND shard = ? AND position = ANY (?)";

    /** Publishes the backlog and returns the nanoseconds it took. */
    long drain() throws Exception {
        long begin = System.nanoTime();
        try (Connection connection = backlog.connect()) {
            connection.setAutoCommit(false);
            for (int shard = 0; shard < Backlog.SHARDS; shard++) {
                for (List<Long> sent = send(connection, shard); !sent.isEmpty(); sent = send(connection, shard)) {
                    broker.flush();
                    delete(connection, shard, sent);
                }
            }
        }
        return System.nanoTime() - begin;
    }

    private List<Long> send(Connection connection, int shard) throws Exception {
        List<Long> positions = new ArrayList<>(BATCH);
        try (PreparedStatement select = connection.prepareStatement(SELECT)) {
            select.setString(1, Backlog.CHANNEL);
            select.setInt(2, shard);
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    broker.send(cloudEvent(row), row.getBytes("payload"));
                    positions.add(row.getLong("position"));
                }
            }
        }
        return positions;
    }

    /** Does not wait for the disk, since a lost delete causes only duplicates. */
    private static void delete(Connection connection, int shard, List<Long> positions) throws SQLException {
        try (PreparedStatement delete = connection.prepareStatement("SET LOCAL synchronous_commit = off; " + DELETE)) {
            delete.setString(1, Backlog.CHANNEL);
            delete.setInt(2, shard);
            delete.setArray(3, connection.createArrayOf("bigint", positions.toArray()));
            delete.execute();
        }
        connection.commit();
    }

    private static Map<String, String> cloudEvent(ResultSet row) throws SQLException {
        return Map.of(
                "ce_specversion", "1.0",
                "ce_source", "/outbox",
                "ce_id", row.getString("id"),
                "ce_type", row.getString("type"),
                "ce_subject", row.getString("aggregateid"),
                "ce_partitionkey", row.getString("aggregateid"),
                "ce_aggregatetype", row.getString("aggregatetype"),
                "ce_schemaversion", row.getString("schema_version"),
                "ce_sequence", row.getString("sequence"),
                "ce_time", row.getObject("occurred_at", OffsetDateTime.class).toString());
    }
}
