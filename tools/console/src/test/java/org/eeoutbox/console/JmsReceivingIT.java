package org.eeoutbox.console;

import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.eeoutbox.lab.ArtemisBroker;
import org.eeoutbox.lab.BrokerProcess;
import org.eeoutbox.lab.Classpath;

class JmsReceivingIT extends ReceivingContract {

    private static final String CLIENT =
            "(artemis-(jakarta-client|core-client|commons|selector)|netty|commons-(beanutils|collections|logging))-.*";

    private ArtemisBroker artemis;

    @Override
    BrokerProcess startBroker() {
        artemis = new ArtemisBroker(DESTINATIONS.toArray(String[]::new));
        return artemis;
    }

    @Override
    Path war(Path directory) throws IOException {
        List<Path> jars = Stream.concat(
                        jars(CLIENT), Stream.of(Classpath.jar("org.eeoutbox.jms.JmsLog"), Classpath.connectorSupport()))
                .toList();
        return ShopWar.receiving(
                directory,
                "(?!netty-).*",
                jars,
                channels("outbox-jms") + """
                mp.messaging.connector.outbox-jms.initial-context-factory=org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory
                mp.messaging.connector.outbox-jms.provider-url=%s
                mp.messaging.incoming.locked.username=%s
                mp.messaging.incoming.locked.password=%s
                """.formatted(artemis.url(), NEW_USER, ArtemisBroker.PASSWORD));
    }

    @Override
    void createDestination(String name) {
        artemis.createQueue(name);
    }

    @Override
    void createUser() {
        artemis.addUser(NEW_USER);
    }

    @Override
    void send(String destination, byte[] body) {
        try (var factory = new ActiveMQConnectionFactory(artemis.url());
                JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue(destination), body);
        }
    }

    @Override
    Causes causes() {
        return new Causes("Cannot connect", "Unable to validate user", "Cannot resolve 'missing'");
    }
}
