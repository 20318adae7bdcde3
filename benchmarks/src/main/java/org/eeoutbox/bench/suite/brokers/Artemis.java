package org.eeoutbox.bench.suite.brokers;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.Map;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQSession;
import org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory;
import org.eeoutbox.lab.ArtemisBroker;

/** Artemis through a transacted JMS session. */
final class Artemis implements Broker {

    private static final long RECEIVE_MILLIS = 60_000;

    private final ArtemisBroker process = new ArtemisBroker(QUEUE);
    private final ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(process.url());
    private final Connection connection;
    private final Session session;
    private final MessageProducer producer;

    Artemis() throws JMSException {
        connection = factory.createConnection(ArtemisBroker.USER, ArtemisBroker.PASSWORD);
        connection.start();
        session = connection.createSession(Session.SESSION_TRANSACTED);
        producer = session.createProducer(session.createQueue(QUEUE));
        producer.setDeliveryMode(DeliveryMode.PERSISTENT);
    }

    @Override
    public Map<String, String> channelAttributes() {
        return Map.of(
                "connector",
                "outbox-jms",
                "initial-context-factory",
                ActiveMQInitialContextFactory.class.getName(),
                "provider-url",
                process.url(),
                "username",
                ArtemisBroker.USER,
                "password",
                ArtemisBroker.PASSWORD);
    }

    @Override
    public void send(Map<String, String> cloudEvent, byte[] payload) throws JMSException {
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(payload);
        message.setJMSType(cloudEvent.get("ce_type"));
        for (Map.Entry<String, String> attribute : cloudEvent.entrySet()) {
            message.setStringProperty(attribute.getKey(), attribute.getValue());
        }
        message.setStringProperty("ce_datacontenttype", "application/json");
        message.setStringProperty("JMSXGroupID", cloudEvent.get("ce_subject"));
        message.setStringProperty("_AMQ_DUPL_ID", cloudEvent.get("ce_id"));
        producer.send(message);
    }

    @Override
    public void flush() throws JMSException {
        session.commit();
    }

    @Override
    public long purge() throws Exception {
        ClientSession core = ((ActiveMQSession) session).getCoreSession();
        long messages = core.queueQuery(SimpleString.of(QUEUE)).getMessageCount();
        try (MessageConsumer consumer = session.createConsumer(producer.getDestination())) {
            for (long i = 0; i < messages; i++) {
                if (consumer.receive(RECEIVE_MILLIS) == null) {
                    throw new IllegalStateException("Received only " + i + " of " + messages + " messages");
                }
            }
            session.commit();
        }
        return messages;
    }

    @Override
    public void kill() {
        factory.close();
        process.kill();
    }

    @Override
    public void close() {
        kill();
        process.close();
    }
}
