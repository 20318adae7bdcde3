package org.eeoutbox.jms;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import org.eeoutbox.internal.config.ChannelProperties;

/** The queue or durable subscription that an incoming channel reads. Its first consumer creates a subscription. Thread-safe. */
final class JmsSource {

    final JmsSettings settings;
    private volatile boolean exists;

    JmsSource(JmsSettings settings) {
        this.settings = settings;
    }

    /** The session must be the client's. */
    MessageConsumer open(JmsClient client, Session session) throws JMSException {
        Destination destination = client.destination(settings.destination);
        MessageConsumer consumer =
                destination instanceof Topic topic ? subscribe(session, topic) : session.createConsumer(destination);
        exists = true;
        return consumer;
    }

    private MessageConsumer subscribe(Session session, Topic topic) throws JMSException {
        try {
            return session.createSharedDurableConsumer(topic, settings.subscription);
        } catch (UnsupportedOperationException e) {
            String virtual = "VirtualTopic." + topic.getTopicName().replaceFirst("^VirtualTopic\\.", "");
            throw new JMSException("The provider has no shared durable subscriptions, which a topic needs. On ActiveMQ"
                    + " Classic, publish to the topic '" + virtual + "', and consume the queue 'Consumer."
                    + settings.subscription.replace('.', '-') + "." + virtual + "'.");
        }
    }

    /**
     * Creates it if it reads the topic of an outgoing channel, since a topic drops what precedes a subscription. So does a virtual
     * topic of ActiveMQ Classic, which is read through a queue. Call it outside a transaction.
     */
    void createFor(JmsSettings outgoing) throws Exception {
        if (exists || !reads(outgoing) || !(outgoing.topic || isTopic())) {
            return;
        }
        JmsClient client = new JmsClient(settings);
        try {
            open(client, client.begin()).close();
        } finally {
            client.reset();
        }
    }

    private boolean reads(JmsSettings outgoing) {
        return settings.channel.equals(outgoing.channel + ChannelProperties.LOOPBACK)
                || (settings.destination.equals(outgoing.destination)
                        && settings.naming.equals(outgoing.naming)
                        && settings.factory.equals(outgoing.factory));
    }

    private boolean isTopic() throws JMSException {
        return settings.isJndiDestination()
                ? new Provider(settings).jndiDestination(settings.destination) instanceof Topic
                : settings.topic;
    }
}
