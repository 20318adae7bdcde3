package org.eeoutbox.lab.brokers;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.jspecify.annotations.Nullable;

/** Reads durable subscriptions. Skips redeliveries to itself, which are not the publisher's duplicates. */
final class ArtemisReader extends QueueReader {

    private final String url;
    private final Map<String, JMSConsumer> consumers = new HashMap<>();
    private final Set<String> seen = new HashSet<>();
    private @Nullable ActiveMQConnectionFactory factory;
    private @Nullable JMSContext context;

    ArtemisReader(String url, List<String> topics) {
        super(topics);
        this.url = url;
    }

    @Override
    boolean drain(String topic, Consumer<Received> sink) throws IOException {
        try {
            JMSConsumer consumer = consumers.computeIfAbsent(topic, this::subscribe);
            Message last = null;
            for (Message next = consumer.receiveNoWait(); next != null; next = consumer.receiveNoWait()) {
                Received received = new Received(
                        topic,
                        next.getStringProperty("JMSXGroupID"),
                        next.getStringProperty("ce_id"),
                        next.getStringProperty("ce_sequence"),
                        Received.text(next.getBody(byte[].class)),
                        next.getJMSMessageID());
                if (seen.add(received.position())) {
                    sink.accept(received);
                }
                last = next;
            }
            if (last != null) {
                last.acknowledge();
            }
            return last != null;
        } catch (JMSException | JMSRuntimeException e) {
            throw new IOException(e);
        }
    }

    private JMSConsumer subscribe(String topic) {
        if (context == null) {
            factory = new ActiveMQConnectionFactory(url);
            context = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE);
        }
        return context.createSharedDurableConsumer(context.createTopic(topic), Channels.readerSubscription(topic));
    }

    @Override
    public void close() {
        consumers.clear();
        context = null;
        if (factory != null) {
            // Closes its connections too.
            factory.close();
        }
    }
}
