package org.eeoutbox.lab.brokers;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.eeoutbox.lab.BrokerProcess;
import org.eeoutbox.lab.RabbitMqBroker;

/** RabbitMQ through {@code outbox-rabbitmq}: an exchange per topic and a queue per subscription. */
final class RabbitMq implements Broker {

    /** The queue that the connector would create, but possibly only after the first events. */
    private static final Map<String, Object> CONSUMER_QUEUE =
            Map.of("x-queue-type", "quorum", "x-single-active-consumer", true, "x-delivery-limit", Integer.MAX_VALUE);

    private final RabbitMqBroker process;
    private final ConnectionFactory factory = new ConnectionFactory();

    RabbitMq(BrokerOptions options) {
        process = RabbitMqBroker.startIn(
                options.directory().resolve("rabbitmq"),
                options.limitSize() ? "max_message_size = " + BrokerOptions.MAX_MESSAGE_BYTES : "");
        options.proxies().forEach(proxy -> proxy.start(process.port()));
        factory.setHost("127.0.0.1");
        factory.setPort(process.port());
        factory.setUsername(RabbitMqBroker.USER);
        factory.setPassword(RabbitMqBroker.PASSWORD);
        factory.setAutomaticRecoveryEnabled(false);
    }

    @Override
    public BrokerProcess process() {
        return process;
    }

    @Override
    public void create(Channels channels) {
        try (Connection connection = factory.newConnection()) {
            Channel admin = connection.createChannel();
            for (Map.Entry<String, String> subscription :
                    channels.subscriptions().entrySet()) {
                String queue = subscription.getKey();
                admin.exchangeDeclare(subscription.getValue(), "topic", true);
                admin.queueDeclare(
                        queue, true, false, false, channels.incoming().containsKey(queue) ? CONSUMER_QUEUE : Map.of());
                admin.queueBind(queue, subscription.getValue(), "#");
            }
        } catch (IOException | TimeoutException e) {
            throw new IllegalStateException("Cannot create the queues of " + channels, e);
        }
        process.syncQueueRegistry();
    }

    @Override
    public Map<String, String> properties(Channels channels, int port) {
        return channels.properties(
                Map.of(
                        "connector", "outbox-rabbitmq",
                        "uri", process.uri(),
                        "port", Integer.toString(port)),
                "exchange.name",
                "queue.name");
    }

    @Override
    public MessageReader reader(List<String> topics) {
        return new RabbitMqReader(factory, topics);
    }
}
