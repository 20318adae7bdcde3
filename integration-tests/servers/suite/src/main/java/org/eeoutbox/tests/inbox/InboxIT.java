package org.eeoutbox.tests.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.Inbox;
import org.eeoutbox.Outbox;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.consumer.InboxCounts.Kind;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.TestDatabase;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** From the broker to an effect that happens once, in the same server and database as an outbox. */
@ArquillianTest
@Tag("smoke-payara")
@Tag("guard")
class InboxIT
        implements InboxEffectContract,
                InboxAckContract,
                InboxOrderContract,
                BatchContract,
                JdbcContract,
                CaughtErrorContract {

    private static final String TOPIC = "sales";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String EARLY = "early";

    @Inject
    Billing billing;

    @Inject
    Inbox inbox;

    @Inject
    Outbox outbox;

    @Inject
    Bookkeeping.Books books;

    @Inject
    Catchers catchers;

    @Inject
    Catchers.Work work;

    @Inject
    InboxCounts counts;

    @Inject
    UserTransaction transaction;

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    DataSource dataSource;

    @Override
    public Billing billing() {
        return billing;
    }

    @Override
    public Inbox inbox() {
        return inbox;
    }

    @Override
    public Outbox outbox() {
        return outbox;
    }

    @Override
    public Bookkeeping.Books books() {
        return books;
    }

    @Override
    public Catchers catchers() {
        return catchers;
    }

    @Override
    public Catchers.Work work() {
        return work;
    }

    @Override
    public InboxCounts counts() {
        return counts;
    }

    @Override
    public UserTransaction transaction() {
        return transaction;
    }

    @Override
    public DataSource dataSource() {
        return dataSource;
    }

    /** An event waits for the application: the first call of its inbox is on a thread of the broker's connector. */
    @Deployment
    static WebArchive war() throws Exception {
        try (Connection connection = Lab.database().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS invoice (id varchar(36) PRIMARY KEY, sale text)");
            statement.execute("CREATE TABLE IF NOT EXISTS jdbc_effect (id varchar(60))");
            Deposits.createTables(statement);
            CaughtErrorContract.createTables(statement);
        }
        send(record(EARLY, EARLY, EARLY, "1", "0"));
        return Wars.inbox();
    }

    @Test
    void anEventThatWaitedForTheApplicationHasItsEffect() {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(invoices(EARLY)).isEqualTo(1));
    }

    @Test
    void anEventFromTheBrokerHasItsEffectOnceHoweverOftenItComes() throws Exception {
        String sale = unique();
        billing.sell(sale);
        String payload = "{\"id\":\"" + sale + "\"}";
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(invoices(payload)).isEqualTo(1));

        String id = text(
                "SELECT " + TestDatabase.uuidText("id") + " FROM outbox_published WHERE aggregateid = '" + sale + "'");
        String marker = unique();
        for (int i = 0; i < 3; i++) {
            send(record(sale, payload, id, "1", "0"));
        }
        send(record(sale, marker, unique(), "2", "1"));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(invoices(marker)).isEqualTo(1));
        assertThat(invoices(payload)).isEqualTo(1);
        assertThat(count("SELECT COUNT(*) FROM outbox_aggregate WHERE aggregateid = '" + payload.replace("'", "''")
                        + "' AND last_sequence = 1"))
                .as("what the consumer itself has fired")
                .isEqualTo(1);
        assertThat(counts.count("billing", Kind.REPEAT)).isGreaterThanOrEqualTo(3);
        assertThat(count("SELECT last_sequence FROM outbox_inbox_sequence WHERE consumer = 'billing'"
                        + " AND aggregatetype = 'sale' AND aggregateid = '" + sale + "' AND source = '/sales#sales'"))
                .isEqualTo(2);
    }

    @Test
    void jdbcJoinsTheTransactionsOfAMethodThatReactiveMessagingCalls() throws Exception {
        String id = unique();
        send(new ForeignProducer(JdbcConsumers.BROKER_CHANNEL, "/jobs").binary(id, id));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(rows(id + " failed")).isEqualTo(1));

        assertThat(rows(id + " isolated")).isEqualTo(1);
        assertThat(rows(id + " new")).isZero();
    }

    @Test
    void aMessageConsumerHandlesBothModes() throws Exception {
        assertBothModes(TOPIC, "");
    }

    @Test
    @EnabledIf("hasSmallRye")
    void theDocumentedConsumerHandlesBothModes() throws Exception {
        assertBothModes("documented", "paid ");
    }

    @Test
    @EnabledIf("hasSmallRye")
    void aRecordConsumerWithConnectorDefaultsHandlesBothModes() throws Exception {
        assertBothModes("defaults", "");
        assertBothModes("untyped", "");
    }

    @Test
    @EnabledIf("hasJsonConsumer")
    void aJsonBodyWithMetadataHandlesBothModes() throws Exception {
        assertBothModes("json", "");
    }

    /** Two events, each delivered again in the other mode; a third marks the end. */
    private void assertBothModes(String topic, String prefix) throws Exception {
        ForeignProducer producer = new ForeignProducer(topic, "/payments");
        List<String> ids = List.of(unique(), unique(), unique());
        List<String> data = ids.stream().map(id -> "{\"é\":\"" + id + "\"}").toList();
        send(producer.binary(ids.get(0), data.get(0)));
        send(producer.structured(ids.get(0), data.get(0)));
        send(producer.structured(ids.get(1), data.get(1)));
        send(producer.binary(ids.get(1), data.get(1)));
        send(producer.structuredWithHeaders(ids.get(2), data.get(2)));
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(data).map(each -> invoices(prefix + each)).containsExactly(1, 1, 1));
    }

    @Test
    @EnabledIf("hasSmallRye")
    void aDeadLetterKeepsItsBody() throws Exception {
        ForeignProducer producer = new ForeignProducer("documented", "/payments");
        List<ProducerRecord<String, String>> records = List.of(
                producer.binary(unique(), "{\"poison\": 1}"),
                producer.structured(unique(), "{\"poison\": 2}"),
                producer.structured(unique(), "{not JSON"));
        for (ProducerRecord<String, String> record : records) {
            send(record);
        }
        assertThat(producer.deadLetters(records.size()))
                .isEqualTo(records.stream().map(ProducerRecord::value).toList());
    }

    /** The client decides. JUnit asks again inside the server, where the class Server is absent. */
    static boolean hasSmallRye() {
        return InboxIT.class.getResource("/org/eeoutbox/tests/Server.class") == null || Wars.hasSmallRye();
    }

    static boolean hasJsonConsumer() {
        return InboxIT.class.getResource("smallrye/JsonConsumer.class") != null;
    }

    private static void send(ProducerRecord<String, String> record) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", System.getProperty("kafka.bootstrap.servers")),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(record).get();
        }
    }

    private static ProducerRecord<String, String> record(
            String sale, String payload, String id, String sequence, String previous) {
        ProducerRecord<String, String> record = new ProducerRecord<>(TOPIC, sale, payload);
        Map.of(
                        "ce_id",
                        id,
                        "ce_specversion",
                        "1.0",
                        "ce_type",
                        "sale.made",
                        "ce_source",
                        "/sales",
                        "ce_channel",
                        "sales",
                        "ce_subject",
                        sale,
                        "ce_aggregatetype",
                        "sale",
                        "ce_sequence",
                        sequence,
                        "ce_previoussequence",
                        previous)
                .forEach((name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        return record;
    }
}
