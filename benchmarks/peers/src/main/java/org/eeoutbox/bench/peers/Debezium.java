package org.eeoutbox.bench.peers;

import com.zaxxer.hikari.HikariDataSource;
import io.debezium.embedded.Connect;
import io.debezium.engine.ChangeEvent;
import io.debezium.engine.DebeziumEngine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.source.SourceRecord;
import org.eeoutbox.bench.kit.Pacer;
import org.eeoutbox.bench.kit.Payloads;

/** Debezium's embedded engine with its Outbox Event Router, and a producer behind it. */
final class Debezium implements Peer {

    private static final int TOGETHER = 1_000;
    private static final String INSERT =
            "INSERT INTO outboxevent (id, aggregatetype, aggregateid, type, payload) VALUES (?, 'order', ?, 'placed',"
                    + " ?)";

    private final HikariDataSource pool = new HikariDataSource();
    private final KafkaProducer<String, byte[]> producer;
    private final Properties settings = new Properties();
    private final String topic;
    private final CountDownLatch started = new CountDownLatch(1);
    private DebeziumEngine<ChangeEvent<SourceRecord, SourceRecord>> engine;
    private Thread runner;

    Debezium(Target target, Map<String, String> tuning) throws IOException, SQLException, InterruptedException {
        topic = target.topic();
        producer = PeerProducers.of(target);
        pool.setJdbcUrl(target.url());
        pool.setUsername(Target.USER);
        execute("CREATE TABLE outboxevent (id uuid PRIMARY KEY, aggregatetype varchar(255) NOT NULL,"
                + " aggregateid varchar(255) NOT NULL, type varchar(255) NOT NULL, payload bytea)");
        settings.putAll(settings(target.port(), target.database(), "outboxevent"));
        settings.putAll(tuning);
        settings.setProperty("transforms", "outbox");
        settings.setProperty("transforms.outbox.type", "io.debezium.transforms.outbox.EventRouter");
        // So that the slot is there before the first backlog; an engine that has not streamed yet does not stop.
        go();
        write(List.of(new Pacer.Event("first", 0)));
        started.await();
        halt();
    }

    /** An engine that reads the inserts into one table; what becomes of them is the caller's to add. */
    private static Properties settings(int port, String database, String table) throws IOException {
        Path offsets = Files.createTempFile("debezium-", ".offsets");
        Files.delete(offsets);
        offsets.toFile().deleteOnExit();
        Properties settings = new Properties();
        settings.setProperty("name", "bench");
        settings.setProperty("connector.class", "io.debezium.connector.postgresql.PostgresConnector");
        settings.setProperty("offset.storage", "org.apache.kafka.connect.storage.FileOffsetBackingStore");
        settings.setProperty("offset.storage.file.filename", offsets.toString());
        settings.setProperty("offset.flush.interval.ms", "60000");
        settings.setProperty("database.hostname", "127.0.0.1");
        settings.setProperty("database.port", Integer.toString(port));
        settings.setProperty("database.user", Target.USER);
        settings.setProperty("database.password", Target.USER);
        settings.setProperty("database.dbname", database);
        settings.setProperty("topic.prefix", "bench");
        settings.setProperty("plugin.name", "pgoutput");
        settings.setProperty("publication.autocreate.mode", "filtered");
        settings.setProperty("table.include.list", "public." + table);
        settings.setProperty("snapshot.mode", "no_data");
        settings.setProperty("poll.interval.ms", "10");
        return settings;
    }

    /**
     * An engine that was halted may still hold its slot, until it has passed over what others have written meanwhile. The
     * events come in transactions that an application could have written: of one large one, a new engine reads a part, lets
     * go of its slot to begin anew, and waits for long until the server has noticed.
     */
    @Override
    public void lay(int events, int aggregates) throws SQLException {
        execute("""
            DO $$ BEGIN
              WHILE EXISTS (SELECT 1 FROM pg_replication_slots WHERE slot_name = 'debezium' AND active) LOOP
                PERFORM pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE slot_name = 'debezium' AND active;
                PERFORM pg_sleep(0.05);
              END LOOP;
            END $$""");
        execute("TRUNCATE outboxevent");
        for (int first = 0; first < events; first += TOGETHER) {
            int last = Math.min(first + TOGETHER, events) - 1;
            execute("INSERT INTO outboxevent SELECT gen_random_uuid(), 'order', 'order-' || i % " + aggregates
                    + ", 'placed', convert_to(" + Payloads.sql(aggregates)
                    + ", 'UTF8') FROM generate_series(" + first + ", " + last + ") i");
        }
    }

    /** Returns when the engine streams. */
    @Override
    public void go() {
        CountDownLatch streaming = new CountDownLatch(1);
        engine = DebeziumEngine.create(Connect.class)
                .using(settings)
                .using(new DebeziumEngine.ConnectorCallback() {
                    @Override
                    public void pollingStarted() {
                        streaming.countDown();
                    }
                })
                .using((success, message, failure) -> {
                    if (!success) {
                        System.err.println(message);
                        failure.printStackTrace();
                    }
                    streaming.countDown();
                })
                .notifying(this::send)
                .build();
        runner = new Thread(engine, "debezium");
        runner.start();
        try {
            streaming.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(
            List<ChangeEvent<SourceRecord, SourceRecord>> records,
            DebeziumEngine.RecordCommitter<ChangeEvent<SourceRecord, SourceRecord>> committer)
            throws InterruptedException {
        List<Future<RecordMetadata>> answers = new ArrayList<>(records.size());
        for (ChangeEvent<SourceRecord, SourceRecord> change : records) {
            SourceRecord event = change.value();
            answers.add(producer.send(new ProducerRecord<>(topic, (String) event.key(), bytes(event.value()))));
        }
        for (int i = 0; i < answers.size(); i++) {
            try {
                answers.get(i).get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("Kafka did not take a record", e);
            }
            committer.markProcessed(records.get(i));
        }
        committer.markBatchFinished();
        started.countDown();
    }

    private static byte[] bytes(Object value) {
        return value instanceof ByteBuffer buffer ? buffer.array() : (byte[]) value;
    }

    @Override
    public void halt() throws IOException {
        engine.close();
        try {
            runner.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void write(List<Pacer.Event> events) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            connection.setAutoCommit(false);
            for (Pacer.Event event : events) {
                insert.setObject(1, UUID.randomUUID());
                insert.setString(2, event.aggregate());
                insert.setBytes(3, event.payload().getBytes(StandardCharsets.UTF_8));
                insert.addBatch();
            }
            insert.executeBatch();
            connection.commit();
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
