package org.eeoutbox.jms;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.naming.NoInitialContextException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.reflect.EventClasses;

/** A channel's connection factory and destinations. Create and use it on a thread of the application. */
final class Provider {

    private final JmsSettings settings;
    private final ConnectionFactory factory;
    private final boolean managed;

    Provider(JmsSettings settings) throws JMSException {
        this.settings = settings;
        try {
            factory = lookUp(settings.factory, ConnectionFactory.class);
        } catch (NamingException e) {
            JMSException missing = new JMSException(missingFactory(settings, e));
            missing.initCause(e);
            throw missing;
        }
        // Jakarta Connectors requires this type of a resource adapter's factories.
        managed = EventClasses.hierarchy(factory.getClass()).stream()
                .anyMatch(type -> type.getName().equals("jakarta.resource.Referenceable"));
    }

    private static String missingFactory(JmsSettings settings, NamingException failure) {
        String missing = "JNDI has no connection factory '" + settings.factory + "'. ";
        String client = settings.naming.get(Context.INITIAL_CONTEXT_FACTORY);
        if (client == null) {
            String advice =
                    missing + "On a server without a broker, such as Payara Micro, add your broker's client library"
                            + " and set 'initial-context-factory' and 'provider-url'. Otherwise enable the server's"
                            + " messaging, or correct 'connection-factory'";
            return settings.channel.endsWith(ChannelProperties.LOOPBACK)
                    ? advice + ". A loopback channel inherits these keys unless it has its own 'connector' key"
                    : advice;
        }
        if (failure instanceof NoInitialContextException) {
            return "Cannot load '" + client + "'. Add your broker's client library (on Payara Micro with --addlibs),"
                    + " or correct 'initial-context-factory'";
        }
        return missing + "Check 'provider-url' and 'connection-factory'";
    }

    /** Whether it needs JTA. False for Open Liberty's own messaging, which supports transacted sessions. */
    boolean isManaged() {
        return managed;
    }

    Connection connect() throws JMSException {
        return settings.username.isPresent()
                ? factory.createConnection(settings.username.get(), settings.password)
                : factory.createConnection();
    }

    Destination destination(Session session, String name) throws JMSException {
        if (settings.isJndiDestination()) {
            return jndiDestination(name);
        }
        try {
            return settings.topic ? session.createTopic(name) : session.createQueue(name);
        } catch (JMSException e) {
            // Artemis reports an unknown name with a plain JMSException.
            throw unresolved(name, e);
        }
    }

    /** Needs no connection to the broker. */
    Destination jndiDestination(String name) throws JMSException {
        try {
            return lookUp(name, Destination.class);
        } catch (NamingException e) {
            throw unresolved(name, e);
        }
    }

    private JMSException unresolved(String name, Exception cause) {
        JMSException missing = new InvalidDestinationException(
                "Cannot resolve '" + name + "'. Create it, or correct '" + settings.destinationAttribute + "'");
        missing.initCause(cause);
        return missing;
    }

    private <T> T lookUp(String name, Class<T> type) throws NamingException {
        Properties environment = new Properties();
        environment.putAll(settings.naming);
        Context context = new InitialContext(environment);
        try {
            Object found = context.lookup(name);
            if (!type.isInstance(found)) {
                throw new NamingException("'" + name + "' is not a " + type.getName());
            }
            return type.cast(found);
        } finally {
            context.close();
        }
    }
}
