package org.eeoutbox.bench.compare;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.lab.KafkaBroker;

/**
 * The floor: one thread with JDBC and a KafkaProducer, and nothing that a relay needs when something goes wrong. It
 * either only reads, or locks each shard in turn and deletes what the broker has.
 */
final class HandWritten implements Contender {

    private static final int BATCH = 500;
    private static final int SHARDS = 8;
    private static final String READ = "SELECT position, aggregateid, payload FROM outbox_event"
            + " WHERE channel = 'outbox' AND shard = ? AND position > ? ORDER BY position LIMIT " + BATCH;

    private final String name;
    private final boolean deletes;
    private final Database database;
    private final KafkaProducer<String, byte[]> producer;
    private Connection connection;
    private Thread worker;

    HandWritten(String name, boolean deletes, Database database, KafkaBroker broker) {
        this.name = name;
        this.deletes = deletes;
        this.database = database;
        producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        broker.bootstrapServers(),
                        "acks",
                        "all",
                        "linger.ms",
                        "0",
                        "batch.size",
                        "131072"),
                new StringSerializer(),
                new ByteArraySerializer());
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String settings() {
        return "JDBC and KafkaProducer by hand, 1 thread, batches of " + BATCH + ", acks=all, linger.ms=0,"
                + " batch.size=131072; "
                + (deletes
                        ? "locks a shard, deletes what was sent with synchronous_commit off"
                        : "reads and sends, marks nothing");
    }

    @Override
    public String topic() {
        return "bench-" + name;
    }

    @Override
    public Database database() {
        return database;
    }

    @Override
    public long pid() {
        return ProcessHandle.current().pid();
    }

    @Override
    public void lay(Work work) throws SQLException {
        database.execute("TRUNCATE outbox_event");
        database.execute("INSERT INTO outbox_shard (channel, shard) SELECT 'outbox', generate_series(0, " + (SHARDS - 1)
                + ") ON CONFLICT DO NOTHING");
        database.execute(PayaraOutbox.insert(work));
        database.settle();
    }

    @Override
    public void go() throws SQLException {
        connection = database.connect();
        worker = new Thread(this::work, name);
        worker.start();
    }

    @Override
    public void halt() throws SQLException {
        try {
            worker.join();
            connection.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void cleanUp() throws SQLException {
        database.execute("TRUNCATE outbox_event");
    }

    /** Its loop is small, and both variants run it in one JVM. */
    @Override
    public int warmUps(int usual) {
        return Math.max(1, usual / 2);
    }

    private void work() {
        try (PreparedStatement lock = connection.prepareStatement(
                        "SELECT set_config('synchronous_commit', 'off', true) FROM outbox_shard"
                                + " WHERE channel = 'outbox' AND shard = ? FOR UPDATE SKIP LOCKED");
                PreparedStatement read = connection.prepareStatement(READ);
                PreparedStatement delete = connection.prepareStatement("DELETE FROM outbox_event"
                        + " WHERE channel = 'outbox' AND shard = ? AND position = ANY (?)")) {
            connection.setAutoCommit(false);
            long[] reached = new long[SHARDS];
            boolean more = true;
            while (more) {
                more = false;
                for (int shard = 0; shard < SHARDS; shard++) {
                    if (deletes) {
                        lock.setInt(1, shard);
                        lock.executeQuery().close();
                    }
                    read.setInt(1, shard);
                    read.setLong(2, deletes ? 0 : reached[shard]);
                    List<Long> sent = send(read);
                    if (!sent.isEmpty()) {
                        more = true;
                        reached[shard] = sent.get(sent.size() - 1);
                        if (deletes) {
                            delete.setInt(1, shard);
                            delete.setArray(2, connection.createArrayOf("bigint", sent.toArray()));
                            delete.executeUpdate();
                        }
                    }
                    connection.commit();
                }
            }
        } catch (SQLException e) {
            throw new IllegalStateException(name + " failed", e);
        }
    }

    /** Sends a batch and waits for every answer; tells the positions. */
    private List<Long> send(PreparedStatement read) throws SQLException {
        List<Long> positions = new ArrayList<>(BATCH);
        List<Future<RecordMetadata>> answers = new ArrayList<>(BATCH);
        try (ResultSet rows = read.executeQuery()) {
            while (rows.next()) {
                positions.add(rows.getLong(1));
                answers.add(producer.send(new ProducerRecord<>(topic(), rows.getString(2), rows.getBytes(3))));
            }
        }
        try {
            for (Future<RecordMetadata> answer : answers) {
                answer.get();
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("Kafka rejected a record", e);
        }
        return positions;
    }

    @Override
    public void close() {
        producer.close();
    }
}
