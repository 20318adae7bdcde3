package org.eeoutbox.bench.contenders;

import java.sql.Connection;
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

/**
 * The floor: one thread with JDBC and a KafkaProducer, and nothing that a relay needs when something goes wrong. It
 * either only reads, or locks each shard in turn and deletes what the broker has.
 */
public final class HandWritten implements Contender, BatchedLoop.Sink {

    private static final int BATCH = 500;

    private final String name;
    private final boolean deletes;
    private final Database database;
    private final KafkaProducer<String, byte[]> producer;
    private final List<Future<RecordMetadata>> acks = new ArrayList<>(BATCH);
    private Connection connection;
    private Thread worker;

    HandWritten(String name, boolean deletes, Database database, String bootstrapServers) {
        this.name = name;
        this.deletes = deletes;
        this.database = database;
        producer = producer(bootstrapServers);
    }

    public static KafkaProducer<String, byte[]> producer(String servers) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "acks", "all", "linger.ms", "0", "batch.size", "131072"),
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
        database.execute("INSERT INTO outbox_shard (channel, shard) SELECT 'outbox', generate_series(0, "
                + (BatchedLoop.SHARDS - 1) + ") ON CONFLICT DO NOTHING");
        database.execute(PayaraOutbox.insert(work));
        database.settle();
    }

    @Override
    public void go() throws SQLException {
        connection = database.connectAsContender();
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
        BatchedLoop.Mode mode = deletes ? BatchedLoop.Mode.LOCK_AND_DELETE : BatchedLoop.Mode.READ;
        try (BatchedLoop loop = new BatchedLoop(connection, mode, "outbox", "aggregateid, payload", BATCH)) {
            boolean more = true;
            while (more) {
                more = false;
                for (int shard = 0; shard < BatchedLoop.SHARDS; shard++) {
                    more |= loop.publishBatch(shard, this);
                }
            }
        } catch (Exception e) {
            throw new IllegalStateException(name + " failed", e);
        }
    }

    @Override
    public void send(ResultSet row) throws SQLException {
        acks.add(producer.send(new ProducerRecord<>(topic(), row.getString(2), row.getBytes(3))));
    }

    @Override
    public void flush() throws InterruptedException, ExecutionException {
        for (Future<RecordMetadata> ack : acks) {
            ack.get();
        }
        acks.clear();
    }

    @Override
    public void close() {
        producer.close();
    }
}
