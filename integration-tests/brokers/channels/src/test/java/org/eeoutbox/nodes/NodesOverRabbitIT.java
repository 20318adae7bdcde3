package org.eeoutbox.nodes;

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
        broker = RabbitMqBroker.startIn(null);
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(broker.uri());
        connection = factory.newConnection();
        channel = connection.createChannel();
        channel.confirmSelect();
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
