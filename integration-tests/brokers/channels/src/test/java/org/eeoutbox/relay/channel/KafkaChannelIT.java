package org.eeoutbox.relay.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.inject.Produces;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.RoundRobinPartitioner;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.eeoutbox.testing.broker.Arrival;
import org.eeoutbox.testing.broker.BrokerContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Over SmallRye's Kafka connector. */
@Tag("guards-only")
class KafkaChannelIT extends BrokerContract {

    private static final int MOST_BYTES = 2 << 20;
    private static final String LOGIN = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private static KafkaBroker broker;
    private static int portWithLogin;

    final Map<String, String> more = new HashMap<>();

    @BeforeAll
    static void start() {
        portWithLogin = Ports.choose(0);
        broker = KafkaBroker.builder()
                .config("auto.create.topics.enable", "false")
                .listener("LOGIN", portWithLogin, portWithLogin)
                .config(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT")
                .config("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .config("listener.name.login.scram-sha-256.sasl.jaas.config", LOGIN + ";")
                .config("message.max.bytes", Integer.toString(MOST_BYTES))
                .start();
        List.of("unknown", "unresolved", "login", "late").forEach(channel -> broker.createTopic(channel, 3));
    }

    @AfterAll
    static void close() {
        broker.close();
    }

    @Override
    protected Map<String, String> attributes(String channel) {
        Map<String, String> attributes = new HashMap<>(Map.ofEntries(
                Map.entry("connector", "smallrye-kafka"),
                Map.entry("bootstrap.servers", broker.bootstrapServers()),
                Map.entry("value.serializer", ByteArraySerializer.class.getName()),
                Map.entry("acks", "all"),
                Map.entry("max-inflight-messages", "1000"),
                Map.entry("max.request.size", Integer.toString(8 << 20)),
                Map.entry("delivery.timeout.ms", "3000"),
                Map.entry("request.timeout.ms", "2000"),
                Map.entry("max.block.ms", "2000"),
                Map.entry("reconnect.backoff.max.ms", "200"),
                Map.entry("health-enabled", "false"),
                Map.entry("tracing-enabled", "false")));
        attributes.putAll(more);
        return attributes;
    }

    /** The connector looks for attributes of the channel here too, by its name. */
    static class Secrets {
        @Produces
        @Identifier("login")
        Map<String, Object> ofLogin() {
            return Map.of("sasl.jaas.config", LOGIN + " username=\"shop\" password=\"secret\";");
        }
    }

    /** As where an application starts before the service of its broker. */
    @Test
    void eventsWaitUntilTheBrokersNameIsKnown() throws Exception {
        publishLate("unknown");
    }

    void publishLate(String channel) throws Exception {
        // A subclass may be running this test in another JVM.
        try (FileOutputStream lock = new FileOutputStream(System.getProperty("jdk.net.hosts.file") + ".lock")) {
            lock.getChannel().lock();
            publishOnceTheNameIsKnown(channel);
        }
    }

    private void publishOnceTheNameIsKnown(String channel) throws Exception {
        setNames("localhost");
        String name = channel + "." + attributes(channel).get("connector") + ".test";
        more.put("bootstrap.servers", broker.bootstrapServers().replace("127.0.0.1", name));
        more.put("lazy-client", "true");
        start(channel);
        appendRound(channel, 1);
        awaitPause();
        awaitPause();
        setNames("localhost " + name);
        awaitDrained();
        assertDelivered(channel, 1);
    }

    /** In one step: the tests of another broker read the same file. */
    private static void setNames(String names) throws IOException {
        Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
        Path changed = Files.writeString(hosts.resolveSibling("hosts.changed"), "127.0.0.1 " + names + "\n");
        Files.move(changed, hosts, StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    void eventsWaitUntilTheBrokerLetsTheApplicationIn() throws Exception {
        requireLogin();
        start("login", Secrets.class);
        appendRound("login", 1);
        for (int i = 0; i < 3; i++) {
            awaitPause();
        }
        eventually().until(() -> clients("login") <= 2);
        letIn("shop");
        awaitDrained();
        assertDelivered("login", 1);
    }

    /** The client then logs in, and yet sends nothing. */
    @Test
    void eventsLeaveAlsoIfTheBrokerLetsTheApplicationInBeforeTheFirstOnesAreRefused() throws Exception {
        requireLogin();
        more.put("sasl.jaas.config", LOGIN + " username=\"late\" password=\"secret\";");
        more.put("delivery.timeout.ms", "15000");
        start("late");
        appendRound("late", 1);
        awaitRefusedLogin("late");
        letIn("late");
        awaitDrained();
        assertDelivered("late", 1);
    }

    static class RoundRobin {
        @Produces
        @Identifier("default-kafka-broker")
        Map<String, Object> ofAllChannels() {
            return Map.of("partitioner.class", RoundRobinPartitioner.class.getName());
        }
    }

    @Test
    @Tag("guard")
    void aConfigurationMapThatBreaksOrderFailsTheDeployment() {
        assertThatThrownBy(() -> start("mapped", RoundRobin.class))
                .hasStackTraceContaining("'partitioner.class' in the map @Identifier(\"default-kafka-broker\") is");
    }

    @Test
    @Tag("guard")
    void aTransactionalProducerFailsTheDeployment() {
        more.put("transactional.id", "shop");
        more.put("lazy-client", "true");
        assertThatThrownBy(() -> start("orders"))
                .hasStackTraceContaining("'mp.messaging.outgoing.orders.transactional.id' is 'shop'");
    }

    /** Stamps records as the producer of a node with a wrong clock does: unless they have a timestamp. */
    public static class SkewedClock implements ProducerInterceptor<String, byte[]> {
        private long skew;

        @Override
        public void configure(Map<String, ?> config) {
            skew = Duration.parse((String) config.get("skew")).toMillis();
        }

        @Override
        public ProducerRecord<String, byte[]> onSend(ProducerRecord<String, byte[]> sent) {
            long timestamp = sent.timestamp() == null ? System.currentTimeMillis() + skew : sent.timestamp();
            return new ProducerRecord<>(sent.topic(), null, timestamp, sent.key(), sent.value(), sent.headers());
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception exception) {}

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @CsvSource({"ahead, PT61M, " + Long.MAX_VALUE, "behind, -PT61M, 600000"})
    void aNodeWithAWrongClockPublishes(String channel, String skew, String maxAge) throws Exception {
        createTopic(channel, Map.of("message.timestamp.before.max.ms", maxAge));
        more.put("interceptor.classes", SkewedClock.class.getName());
        more.put("skew", skew);
        settings.put("outbox.attempts.max", "1");
        appendRound(channel, 1);
        appendRound(channel, 2);
        start(channel);
        awaitDrained();

        assertDelivered(channel, 2);
        assertThat(log).anyMatch(line -> line.startsWith("OUTBOX-223"));
        assertThat(failures)
                .anyMatch(cause -> cause.toString().contains("Timestamp"))
                .noneMatch(cause -> cause.toString().contains("Retries exhausted"));
    }

    /** The build runs this with kafka-clients 3.9 too, which splits such a batch into one of the same size for ever. */
    @Test
    @Tag("old-client")
    void batchesAboveTheTopicsLimitArePublishedWithoutWaitingForATimeout() throws Exception {
        createTopic("narrow", Map.of("max.message.bytes", "65536"));
        more.put("batch.size", "131072");
        more.put("linger.ms", "200");
        more.put("delivery.timeout.ms", "600000");
        settings.put("outbox.attempts.max", "1");
        for (int i = 0; i < 1000; i++) {
            append("narrow", "a-" + i, new byte[1000], null);
        }
        start("narrow");
        awaitDrained();

        assertThat(arrivals("narrow").stream().map(Arrival::id).distinct()).hasSize(1000);
    }

    @Test
    void anEventWhoseTopicNameIsTooLongIsQuarantined() throws Exception {
        more.put(DestinationTemplate.ATTRIBUTE, "x".repeat(245) + "{aggregateType}");
        UUID id = append("long", "a", new byte[1], null);
        start("long");
        awaitDrained();

        assertThat(quarantined()).containsExactly(id.toString());
    }

    private static void createTopic(String name, Map<String, String> config) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(config)))
                    .all()
                    .get();
        }
    }

    private void requireLogin() {
        more.put("bootstrap.servers", "127.0.0.1:" + portWithLogin);
        more.put("security.protocol", "SASL_PLAINTEXT");
        more.put("sasl.mechanism", "SCRAM-SHA-256");
    }

    void awaitRefusedLogin(String channel) {
        eventually().until(() -> refusedLogins(channel) > 0);
    }

    private static double refusedLogins(String channel) throws JMException {
        ObjectName client = new ObjectName("kafka.producer:type=producer-metrics,client-id=kafka-producer-" + channel);
        return (double) ManagementFactory.getPlatformMBeanServer().getAttribute(client, "failed-authentication-total");
    }

    private static void letIn(String user) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            ScramCredentialInfo form = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, form, "secret")))
                    .all()
                    .get();
        }
    }

    private static long clients(String channel) {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("kafka-producer-network-thread") && name.contains(channel))
                .count();
    }

    @Override
    protected Map<String, String> wrongCredentials() {
        return Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + portWithLogin,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                LOGIN + " username=\"shop\" password=\"wrong\";");
    }

    @Override
    protected void createDestination(String name) {
        broker.createTopic(name, 3);
    }

    @Override
    protected Optional<String> templateAttribute() {
        return Optional.of(DestinationTemplate.ATTRIBUTE);
    }

    @Override
    protected void freezeBroker() {
        broker.freeze();
    }

    @Override
    protected void killBroker() {
        broker.kill();
    }

    @Override
    protected void startBroker() {
        broker.start();
    }

    @Override
    protected UUID appendOversized(String channel, String aggregate) throws SQLException {
        return append(channel, aggregate, new byte[MOST_BYTES + 1], null);
    }

    @Override
    protected List<Arrival> arrivals(String channel) {
        return broker.records(channel).stream().map(KafkaChannelIT::arrival).toList();
    }

    private static Arrival arrival(ConsumerRecord<String, byte[]> each) {
        Map<String, String> attributes = new HashMap<>();
        Map<String, String> headers = new HashMap<>();
        for (Header header : each.headers()) {
            String value = new String(header.value(), UTF_8);
            if (header.key().startsWith("ce_")) {
                attributes.put(header.key().substring("ce_".length()), value);
            } else {
                headers.put(header.key(), value);
            }
        }
        return new Arrival(each.key(), attributes, headers, each.value());
    }
}
