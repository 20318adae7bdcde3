package org.eeoutbox.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.util.Map;
import org.eeoutbox.lab.RabbitMqBroker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** On the application's own quorum queue. */
@Tag("smoke")
@Tag("guard")
class RabbitLoopbackIT extends LoopbackContract {
    private static RabbitMqBroker broker;
    private static Connection connection;
    private static Channel channel;

    @BeforeAll
    static void startBroker() throws Exception {
        broker = NodesOverRabbitIT.brokerWithPromptTimeouts();
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(broker.uri());
        connection = factory.newConnection();
        channel = connection.createChannel();
    }

    @AfterAll
    static void stopBroker() {
        connection.abort();
        broker.close();
    }

    @Override
    void createDestination() throws IOException {
        channel.exchangeDeclare(destination, "topic", true);
        channel.queueDeclare(destination, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueBind(destination, destination, "#");
        settings.put("mp.messaging.outgoing.steps.connector", "outbox-rabbitmq");
        settings.put("mp.messaging.outgoing.steps.uri", broker.uri());
        settings.put("mp.messaging.outgoing.steps.exchange.name", destination);
        settings.put("mp.messaging.incoming.steps-loopback.queue.name", destination);
    }

    @Override
    void outlastTimeouts() throws Exception {
        node.heartbeat();
        NodesOverRabbitIT.outlastDeliveryLimit(broker, connection, destination);
        assertThat(channel.consumerCount(destination)).isZero();
    }

    @Override
    long queued() throws IOException {
        return channel.messageCount(destination);
    }
}
