package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.event.Startup;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.core.client.ClientSessionFactory;
import org.apache.activemq.artemis.api.core.client.ServerLocator;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.assertj.core.util.Throwables;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.lab.ArtemisBroker;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.testing.broker.Arrival;
import org.eeoutbox.testing.broker.BrokerContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The broker contract against an Artemis process, through its plain connection factory. */
@Tag("guards-only")
class ArtemisIT extends BrokerContract {
    private static ArtemisBroker broker;

    @BeforeAll
    static void createBroker() {
        broker = new ArtemisBroker();
    }

    @AfterAll
    static void deleteBroker() {
        broker.close();
    }

    static Map<String, String> connection(String url) {
        return Map.of(
                "connector",
                "outbox-jms",
                "initial-context-factory",
                "org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory",
                "provider-url",
                url,
                "username",
                ArtemisBroker.USER,
                "password",
                ArtemisBroker.PASSWORD);
    }

    @Override
    protected Map<String, String> attributes(String channel) {
        return connection(broker.url());
    }

    @Override
    protected Map<String, String> wrongCredentials() {
        return Map.of("password", "hunter2");
    }

    @Override
    protected void createDestination(String name) {
        broker.createQueue(name);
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
    protected Optional<String> templateAttribute() {
        return Optional.of("destination-template");
    }

    /** Artemis stores a body of any size, but the properties must fit into its journal's buffer. */
    @Override
    protected UUID appendOversized(String channel, String aggregate) throws SQLException {
        return append(channel, aggregate, new byte[1], "{\"large\":\"" + "x".repeat(300_000) + "\"}");
    }

    @Override
    protected List<Arrival> arrivals(String destination) throws JMSException {
        List<Arrival> arrivals = new ArrayList<>();
        try (var factory = new ActiveMQConnectionFactory(broker.url());
                JMSContext context = factory.createContext()) {
            Enumeration<?> messages =
                    context.createBrowser(context.createQueue(destination)).getEnumeration();
            while (messages.hasMoreElements()) {
                arrivals.add(arrival((Message) messages.nextElement()));
            }
        }
        return arrivals;
    }

    private static Arrival arrival(Message message) throws JMSException {
        Map<String, String> attributes = new HashMap<>();
        Map<String, String> headers = new HashMap<>();
        for (Enumeration<?> names = message.getPropertyNames(); names.hasMoreElements(); ) {
            String name = (String) names.nextElement();
            (name.startsWith("ce_") ? attributes : headers)
                    .put(
                            name.replaceFirst("^(ce|header)_", "").replace("_HYPHEN_", "-"),
                            message.getStringProperty(name));
        }
        byte[] body = message instanceof BytesMessage
                ? Objects.requireNonNullElse(message.getBody(byte[].class), new byte[0])
                : null;
        return new Arrival(message.getStringProperty("JMSXGroupID"), attributes, headers, body);
    }

    @Test
    @Tag("guard")
    void aRelayThatEndsBetweenAckAndSettlementLeavesNoDuplicate() throws Exception {
        createDestination("once");
        appendRound("once", 1);
        discardSettlements(true);
        start("once");
        pollUntil(() -> arrivals("once").size() >= AGGREGATES && acks() >= AGGREGATES);
        stopApplication();
        killBroker();
        startBroker();

        int acksBefore = acks();
        for (int i = 0; i < 10; i++) {
            append("once", "new-" + i, new byte[1], null);
        }
        discardSettlements(false);
        start("once");
        awaitDrained();

        assertThat(acks() - acksBefore).isGreaterThanOrEqualTo(AGGREGATES + 10);
        assertThat(arrivals("once"))
                .extracting(Arrival::id)
                .hasSize(AGGREGATES + 10)
                .doesNotHaveDuplicates();
    }

    @Test
    void aFullQueueDelaysEventsAndQuarantinesNone() throws Exception {
        settings.put("outbox.attempts.max", "1");
        createDestination("small");
        appendRound("small", 1);
        start("small");
        pollUntil(() -> !failures.isEmpty());

        List<String> received = new CopyOnWriteArrayList<>();
        try (var factory = new ActiveMQConnectionFactory(broker.url());
                JMSContext context = factory.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("small"));
            pollUntil(() -> {
                for (Message each = consumer.receive(50); each != null; each = consumer.receive(50)) {
                    received.add(each.getStringProperty("ce_id"));
                }
                return received.size() + quarantined().size() >= AGGREGATES;
            });
        }
        assertThat(received).hasSize(AGGREGATES).doesNotHaveDuplicates();
    }

    @Test
    void eventsWaitUntilTheirQueueIsDurable() throws Exception {
        settings.put("outbox.attempts.max", "1");
        createTransientQueue("fleeting");
        appendRound("fleeting", 1);
        start("fleeting");
        pollUntil(() -> failures.size() > AGGREGATES || acks() >= AGGREGATES);

        assertThat(arrivals("fleeting").size()).isZero();
        assertThat(FailureSummary.of(failures.element()).text()).isEqualTo("QueueNotDurableException");
        assertThat(log).anyMatch(line -> line.contains("'fleeting'") && line.contains("<durable>true</durable>"));

        killBroker();
        startBroker();
        createDestination("fleeting");
        awaitDrained();
        assertThat(arrivals("fleeting")).hasSize(AGGREGATES);
    }

    @Test
    void aQueueThatIsNotDurableDelaysNoOtherQueueOfATemplate() throws Exception {
        createTransientQueue("mixed.fleeting");
        createDestination("mixed.lasting");
        Map<String, String> attributes = attributes("mixed");
        var writer = new BatchWriter(
                new JmsSettings("mixed", name -> Optional.ofNullable(attributes.get(name)), name -> name),
                List.of(),
                () -> 0);
        List<JmsFailure> nacks = new ArrayList<>();
        try {
            writer.write(
                    List.of(send("mixed.lasting", nacks), send("mixed.fleeting", nacks), send("mixed.lasting", nacks)));

            assertThat(nacks).extracting(JmsFailure::trouble).containsExactly(Trouble.DESTINATION);
            assertThat(arrivals("mixed.lasting")).hasSize(2);
            assertThat(arrivals("mixed.fleeting")).isEmpty();

            withCoreSession(session -> session.deleteQueue("mixed.fleeting"));
            createDestination("mixed.fleeting");
            writer.write(List.of(send("mixed.fleeting", nacks)));

            assertThat(arrivals("mixed.fleeting")).hasSize(1);
        } finally {
            writer.close();
        }
    }

    private static JmsSend send(String queue, List<JmsFailure> nacks) {
        OutboxMessage content =
                OutboxMessage.about("order", "1").type("placed").json("{}").build();
        var event = new OutgoingEvent(queue, Map.of(), content, null);
        var message = org.eclipse.microprofile.reactive.messaging.Message.of(event)
                .withNack(failure -> {
                    nacks.add((JmsFailure) failure);
                    return CompletableFuture.completedFuture(null);
                });
        return new JmsSend(message, event, 1);
    }

    @Test
    void aQueueThatIsNotDurableIsStillConsumed() throws Exception {
        createTransientQueue("draining");
        try (var factory = new ActiveMQConnectionFactory(broker.url());
                JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("draining"), "left");
        }
        var config = new SmallRyeConfigBuilder()
                .withDefaultValues(attributes("draining"))
                .withDefaultValue("channel-name", "draining")
                .build();
        List<Object> received = new CopyOnWriteArrayList<>();
        JmsConnector connector = new JmsConnector();
        connector.applicationStarted(new Startup());
        try {
            connector.getPublisherBuilder(config).forEach(received::add).run();
            eventually().untilAsserted(() -> assertThat(received).hasSize(1));
        } finally {
            connector.close();
        }
    }

    private interface CoreAction {
        void run(ClientSession session) throws ActiveMQException;
    }

    private static void createTransientQueue(String name) throws Exception {
        withCoreSession(session -> {
            session.createAddress(SimpleString.of(name), RoutingType.ANYCAST, false);
            session.createQueue(QueueConfiguration.of(name)
                    .setRoutingType(RoutingType.ANYCAST)
                    .setDurable(false));
        });
    }

    private static void withCoreSession(CoreAction action) throws Exception {
        try (ServerLocator locator = ActiveMQClient.createServerLocator(broker.url());
                ClientSessionFactory factory = locator.createSessionFactory();
                ClientSession session = factory.createSession()) {
            action.run(session);
        }
    }

    @Test
    void aMalformedUrlIsReportedWithoutItsPassword() throws Exception {
        settings.put("mp.messaging.outgoing.leak.provider-url", broker.url() + "?trustStorePassword=hunter2^&x");
        append("leak", "a", new byte[1], null);
        start("leak");
        pollUntil(() -> !failures.isEmpty());

        assertThat(Throwables.getStackTrace(failures.element()))
                .contains("connection factory")
                .doesNotContain("hunter2");
        assertThat(log).noneMatch(line -> line.contains("hunter2"));
    }

    @Test
    @Tag("guard")
    void anIncomingChannelRedeliversAfterANackAndAfterAnOutage() throws Exception {
        createDestination("inbound");
        append("inbound", "a", null, "{\"x.y\":\"z\"}");
        start("inbound");
        awaitDrained();
        var config = new SmallRyeConfigBuilder()
                .withDefaultValues(attributes("inbound"))
                .withDefaultValue("channel-name", "inbound")
                .build();
        List<ReceivedMessage> received = new CopyOnWriteArrayList<>();
        JmsConnector connector = new JmsConnector();
        connector.applicationStarted(new Startup());
        try {
            connector
                    .getPublisherBuilder(config)
                    .forEach(message -> received.add((ReceivedMessage) message))
                    .run();
            eventually().until(() -> received.size() == 1);
            received.get(0).nack(new IllegalStateException());
            eventually().until(() -> received.size() == 2);
            killBroker();
            received.get(1).ack();
            startBroker();
            eventually().until(() -> received.size() == 3);
            received.get(2).ack();
        } finally {
            connector.close();
        }
        assertThat(arrivals("inbound")).isEmpty();
        assertThat(received).allSatisfy(message -> {
            assertThat(message.getPayload()).isNull();
            assertThat(message.header("x.y")).contains("z");
            assertThat(message.aggregateId()).contains("a");
        });
    }
}
