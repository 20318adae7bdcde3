package org.eeoutbox.tests.servers;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;

/** The application's Kafka topic and its database, which {@code outbox.tests.db} chooses. */
final class Backends implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final String DATABASE = "outbox.tests.db";
    private static final String TOPIC = "transfers";
    private static final int PARTITIONS = 3;

    private final DatabaseServer database =
            switch (DatabaseProduct.parse(DATABASE, System.getProperty(DATABASE, "postgresql"))) {
                case POSTGRESQL -> Postgres.start();
                case MARIADB -> MariaDb.start();
                case MYSQL -> MySql.start();
            };
    private final KafkaBroker kafka = KafkaBroker.builder().fast().start();

    Backends() {
        kafka.createTopic(TOPIC, PARTITIONS);
    }

    Path driver() {
        return database.product().driverJar();
    }

    JdbcResource dataSource() {
        JdbcResource resource = JdbcResource.of("jdbc/bank", database).validating();
        return database instanceof MySql
                ? resource.with("URL", database.jdbcUrl() + "?" + MySql.NO_CLIENT_CERTIFICATE)
                : resource;
    }

    String bootstrapServers() {
        return kafka.bootstrapServers();
    }

    List<Integer> numbers(String query) throws SQLException {
        try (Connection connection = database.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<Integer> numbers = new ArrayList<>();
            while (rows.next()) {
                numbers.add(rows.getInt(1));
            }
            return numbers;
        }
    }

    /** Reads the topic from its start until it has found that many records with the key. */
    List<ConsumerRecord<String, byte[]>> awaitRecords(String key, int count) {
        try (KafkaTopic topic = kafka.topic(TOPIC)) {
            return topic.await(count, record -> key.equals(record.key()));
        }
    }

    void publishAgain(ConsumerRecord<String, byte[]> record) throws InterruptedException, ExecutionException {
        try (KafkaProducer<String, byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrapServers()), new StringSerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(
                            TOPIC, record.partition(), record.key(), record.value(), record.headers()))
                    .get();
        }
    }

    @Override
    public void close() {
        try (database) {
            kafka.close();
        }
    }
}
