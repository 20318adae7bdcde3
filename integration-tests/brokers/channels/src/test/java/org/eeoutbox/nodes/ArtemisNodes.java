package org.eeoutbox.nodes;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import java.util.Map;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.eeoutbox.lab.ArtemisBroker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Two nodes on an Artemis queue, whose message groups are the aggregates. */
abstract class ArtemisNodes extends TwoNodes {
    static ArtemisBroker broker;
    private static ActiveMQConnectionFactory factory;
    private static JMSContext context;

    @BeforeAll
    static void startBroker() {
        broker = new ArtemisBroker();
        factory = new ActiveMQConnectionFactory(broker.url());
        context = factory.createContext();
    }

    @AfterAll
    static void stopBroker() {
        context.close();
        factory.close();
        broker.close();
    }

    @Override
    void publish(String aggregate, Map<String, String> headers, byte[] payload) throws JMSException {
        BytesMessage message = context.createBytesMessage();
        message.writeBytes(payload);
        JMSProducer producer = context.createProducer().setProperty("JMSXGroupID", aggregate);
        headers.forEach(producer::setProperty);
        producer.send(context.createQueue(destination), message);
    }
}
