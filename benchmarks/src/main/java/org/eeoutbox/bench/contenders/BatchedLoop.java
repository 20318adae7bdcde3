package org.eeoutbox.bench.contenders;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The hand-written baseline: one thread selects a batch of a shard, sends it and waits for the broker. No history. */
@NullMarked
public final class BatchedLoop implements AutoCloseable {

    public static final int SHARDS = 8;

    /** What the loop does besides sending. Deletes do not wait for the disk, since a lost one only causes duplicates. */
    public enum Mode {
        READ,
        DELETE,
        LOCK_AND_DELETE
    }

    /** A broker's plain client. */
    public interface Sink {
        /** Sends the current row without waiting for the broker. */
        void send(ResultSet row) throws Exception;

        /** Waits until the broker has stored every message sent. */
        void flush() throws Exception;
    }

    private final Connection connection;
    private final Mode mode;
    private final PreparedStatement lock;
    private final PreparedStatement select;
    private final PreparedStatement delete;
    private final long[] reached = new long[SHARDS];

    /** Selects the position and then these columns. The caller closes the connection. */
    public BatchedLoop(Connection connection, Mode mode, String channel, String columns, int batchSize)
            throws SQLException {
        this.connection = connection;
        this.mode = mode;
        String ofShard = " WHERE channel = '" + channel + "' AND shard = ?";
        connection.setAutoCommit(false);
        lock = connection.prepareStatement("SELECT set_config('synchronous_commit', 'off', true) FROM outbox_shard"
                + ofShard + " FOR UPDATE SKIP LOCKED");
        select = connection.prepareStatement("SELECT position, " + columns + " FROM outbox_event" + ofShard
                + (mode == Mode.DELETE ? "" : " AND position > ?") + " ORDER BY position LIMIT " + batchSize);
        delete = connection.prepareStatement((mode == Mode.DELETE ? "SET LOCAL synchronous_commit = off; " : "")
                + "DELETE FROM outbox_event" + ofShard + " AND position = ANY (?)");
    }

    /** Publishes the shard's next batch, and returns whether it had one. */
    public boolean publishBatch(int shard, Sink sink) throws Exception {
        if (mode == Mode.LOCK_AND_DELETE) {
            lock.setInt(1, shard);
            lock.executeQuery().close();
        }
        List<Long> sent = send(shard, sink);
        if (!sent.isEmpty()) {
            sink.flush();
            if (mode == Mode.READ) {
                reached[shard] = sent.get(sent.size() - 1);
            } else {
                delete.setInt(1, shard);
                delete.setArray(2, connection.createArrayOf("bigint", sent.toArray()));
                delete.execute();
            }
        }
        if (!sent.isEmpty() || mode != Mode.DELETE) {
            connection.commit();
        }
        return !sent.isEmpty();
    }

    private List<Long> send(int shard, Sink sink) throws Exception {
        select.setInt(1, shard);
        if (mode != Mode.DELETE) {
            select.setLong(2, reached[shard]);
        }
        List<Long> positions = new ArrayList<>();
        try (ResultSet row = select.executeQuery()) {
            while (row.next()) {
                positions.add(row.getLong(1));
                sink.send(row);
            }
        }
        return positions;
    }

    @Override
    public void close() throws SQLException {
        lock.close();
        select.close();
        delete.close();
    }
}
