package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.event.Startup;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.jndi.ActiveMQInitialContextFactory;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.lab.Ports;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Incoming channels on ActiveMQ Classic, through a {@code failover:} URL. The subscriber nacks the text "poison". */
@NullMarked
class ClassicIT {

    private final String address = "tcp://127.0.0.1:" + Ports.choose(0);
    private final JmsConnector connector = new JmsConnector();
    private final List<String> acked = new CopyOnWriteArrayList<>();
    private BrokerService broker;

    @BeforeEach
    void startBroker() throws Exception {
        broker = new BrokerService();
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        broker.addConnector(address);
        broker.start();
    }

    @AfterEach
    void stop() throws Exception {
        connector.close();
        broker.stop();
    }

    @Test
    void anOutageShowsAlthoughTheClientHidesIt() throws Exception {
        subscribe("orders", Map.of());
        awaitState("orders", State.RECEIVING);

        broker.stop();
        awaitState("orders", State.NOT_RECEIVING);

        startBroker();
        awaitState("orders", State.RECEIVING);
        send(new ActiveMQQueue("orders"), List.of("after"));
        eventually().untilAsserted(() -> assertThat(acked).containsExactly("after"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "1000"})
    void aQueueKeepsItsOrderAndOnlyTheFailingMessageBecomesADeadLetter(String maxUnacked) throws Exception {
        List<String> others =
                IntStream.range(0, 150).mapToObj(Integer::toString).toList();
        send(new ActiveMQQueue("orders"), List.of("poison"));
        send(new ActiveMQQueue("orders"), others);

        subscribe("orders", Map.of("max-unacked", maxUnacked, "hold-successors", "true"));

        eventually().until(() -> acked.contains("149"));
        assertThat(acked).isEqualTo(others);
        eventually().until(() -> depth("orders") == 0);
        assertThat(depth("ActiveMQ.DLQ")).isOne();
    }

    @Test
    void aTopicFailsWithAdviceThatWorks() {
        subscribe("orders", Map.of("destination-type", "topic"));
        awaitState("orders", State.NOT_RECEIVING);
        assertThat(status("orders").detail())
                .contains("no shared durable subscriptions", "'Consumer.orders.VirtualTopic.orders'");

        subscribe("virtual", Map.of("destination", "Consumer.orders.VirtualTopic.orders"));
        awaitState("virtual", State.RECEIVING);
        send(new ActiveMQTopic("VirtualTopic.orders"), List.of("published"));

        eventually().untilAsserted(() -> assertThat(acked).containsExactly("published"));
    }

    private void subscribe(String channel, Map<String, String> attributes) {
        var config = new SmallRyeConfigBuilder()
                .withDefaultValue("initial-context-factory", ActiveMQInitialContextFactory.class.getName())
                .withDefaultValue("provider-url", "failover:(" + address + ")")
                .withDefaultValue("channel-name", channel)
                .withDefaultValues(attributes)
                .build();
        connector.applicationStarted(new Startup());
        connector
                .getPublisherBuilder(config)
                .forEach(message -> {
                    if (message.getPayload().equals("poison")) {
                        message.nack(new IllegalStateException());
                    } else {
                        acked.add((String) message.getPayload());
                        message.ack();
                    }
                })
                .run();
    }

    private void send(Destination destination, List<String> texts) {
        try (JMSContext context = new ActiveMQConnectionFactory(address).createContext()) {
            texts.forEach(text -> context.createProducer().send(destination, text));
        }
    }

    private long depth(String queue) throws Exception {
        return broker.getDestination(new ActiveMQQueue(queue))
                .getDestinationStatistics()
                .getMessages()
                .getCount();
    }

    private IncomingStatus status(String channel) {
        return connector.incomingChannels().status(channel);
    }

    private void awaitState(String channel, State state) {
        eventually().until(() -> status(channel).state(), state::equals);
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2));
    }
}
