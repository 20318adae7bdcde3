package org.eeoutbox.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Logger;
import org.eeoutbox.lab.RabbitMqBroker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** On a queue that the connector creates, which has a single active consumer. */
class NodesOverRabbitIT extends TwoNodes {
    private static final Logger LOGGER = Logger.getLogger("org.eeoutbox.rabbitmq");
    private static RabbitMqBroker broker;
    private static Connection connection;
    private static Channel channel;

    private final Queue<String> log = new ConcurrentLinkedQueue<>();

    @BeforeAll
    static void startBroker() throws Exception {
        broker = brokerWithPromptTimeouts();
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(broker.uri());
        connection = factory.newConnection();
        channel = connection.createChannel();
        channel.confirmSelect();
    }

    /** By default it checks consumers' timeouts once a minute. */
    static RabbitMqBroker brokerWithPromptTimeouts() {
        RabbitMqBroker started = RabbitMqBroker.startIn(null);
        started.control("eval", "application:set_env(rabbit, channel_tick_interval, 500).");
        return started;
    }

    @AfterAll
    static void stopBroker() {
        LOGGER.setFilter(null);
        connection.abort();
        broker.close();
    }

    @Override
    Map<String, String> createDestination() {
        LOGGER.setFilter(entry -> log.add(entry.getMessage()));
        return Map.of(
                "connector",
                "outbox-rabbitmq",
                "uri",
                broker.uri(),
                "exchange.name",
                "amq.default",
                "queue.name",
                destination);
    }

    @Override
    void outlastTimeouts() throws Exception {
        awaitDisconnected();
        outlastDeliveryLimit(broker, connection, destination);
        assertThat(channel.consumerCount(destination)).isZero();
    }

    /**
     * Gives the queue a short timeout and a low delivery limit. Another queue under the same policy has a consumer that never acks, and
     * shows when a held message is lost.
     */
    static void outlastDeliveryLimit(RabbitMqBroker broker, Connection connection, String destination)
            throws Exception {
        Channel channel = connection.createChannel();
        String control = destination + "-held";
        channel.queueDeclare(control, true, false, false, Map.of("x-queue-type", "quorum"));
        broker.control(
                "set_policy", destination, "^" + destination, "{\"consumer-timeout\":1000,\"delivery-limit\":3}");
        channel.basicPublish("", control, null, new byte[1]);
        for (int deliveries = 0; deliveries <= 3; deliveries++) {
            eventually().until(() -> channel.messageCount(control) == 1);
            Channel holding = connection.createChannel();
            holding.basicConsume(control, false, (tag, message) -> {}, tag -> {});
            eventually().until(() -> !holding.isOpen());
        }
        assertThat(channel.messageCount(control)).isZero();
    }

    /** The broker's consumer count leaves out the one that waits. */
    @Override
    void awaitSubscriptions() {
        eventually()
                .until(() -> log.stream()
                                .filter(line -> line.startsWith("OUTBOX-513"))
                                .count()
                        == 2);
    }

    @Override
    void publish(String aggregate, Map<String, String> headers, byte[] payload) throws Exception {
        var properties = new AMQP.BasicProperties.Builder()
                .headers(new HashMap<>(headers))
                .deliveryMode(2);
        channel.basicPublish("", destination, properties.build(), payload);
        channel.waitForConfirmsOrDie();
    }
}
