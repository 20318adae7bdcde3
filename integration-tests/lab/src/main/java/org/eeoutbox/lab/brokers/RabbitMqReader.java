package org.eeoutbox.lab.brokers;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads queues. Skips known events that are marked as redelivered, so it may miss a duplicate around a broker restart. */
final class RabbitMqReader extends QueueReader {

    private static final int CLOSE_TIMEOUT_MILLIS = 1_000;

    private final ConnectionFactory factory;
    private final Set<@Nullable String> seen = new HashSet<>();
    private @Nullable Channel channel;
    private long position;

    RabbitMqReader(ConnectionFactory factory, List<String> topics) {
        super(topics);
        this.factory = factory;
    }

    @Override
    boolean drain(String topic, Consumer<Received> sink) throws IOException {
        try {
            if (channel == null) {
                channel = factory.newConnection().createChannel();
            }
            String queue = Channels.readerSubscription(topic);
            long before = position;
            for (GetResponse next = channel.basicGet(queue, false);
                    next != null;
                    next = channel.basicGet(queue, false)) {
                position++;
                String id = header(next, "ce_id");
                if (seen.add(id) || !next.getEnvelope().isRedeliver()) {
                    sink.accept(new Received(
                            topic,
                            header(next, "ce_subject"),
                            id,
                            header(next, "ce_sequence"),
                            Received.text(next.getBody()),
                            "#" + position));
                }
                channel.basicAck(next.getEnvelope().getDeliveryTag(), false);
            }
            return position > before;
        } catch (TimeoutException | ShutdownSignalException e) {
            throw new IOException(e);
        }
    }

    private static @Nullable String header(GetResponse message, String name) {
        Object value = message.getProps().getHeaders().get(name);
        return value == null ? null : value.toString();
    }

    @Override
    public void close() {
        if (channel != null) {
            channel.getConnection().abort(CLOSE_TIMEOUT_MILLIS);
            channel = null;
        }
    }
}
