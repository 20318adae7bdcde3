package org.eeoutbox.bench.suite.brokers;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import org.eeoutbox.lab.RabbitMqBroker;

/** A RabbitMQ quorum queue through a channel with publisher confirms. */
final class RabbitMq implements Broker {

    private static final long CONFIRM_MILLIS = 60_000;

    private final RabbitMqBroker process = RabbitMqBroker.startIn(null);
    private final Channel channel;

    RabbitMq() throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(process.uri());
        factory.setAutomaticRecoveryEnabled(false);
        channel = factory.newConnection().createChannel();
        channel.queueDeclare(QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.confirmSelect();
    }

    @Override
    public Map<String, String> channelAttributes() {
        return Map.of("connector", "outbox-rabbitmq", "uri", process.uri(), "exchange.name", "amq.default");
    }

    @Override
    public void send(Map<String, String> cloudEvent, byte[] payload) throws IOException {
        AMQP.BasicProperties properties = MessageProperties.MINIMAL_PERSISTENT_BASIC
                .builder()
                .messageId(cloudEvent.get("ce_id"))
                .type(cloudEvent.get("ce_type"))
                .contentType("application/json")
                .headers(Collections.unmodifiableMap(cloudEvent))
                .build();
        channel.basicPublish("", QUEUE, true, properties, payload);
    }

    @Override
    public void flush() throws Exception {
        channel.waitForConfirmsOrDie(CONFIRM_MILLIS);
    }

    @Override
    public long purge() throws IOException {
        return channel.queuePurge(QUEUE).getMessageCount();
    }

    @Override
    public void kill() {
        channel.getConnection().abort();
        process.kill();
    }

    @Override
    public void close() {
        kill();
        process.close();
    }
}
