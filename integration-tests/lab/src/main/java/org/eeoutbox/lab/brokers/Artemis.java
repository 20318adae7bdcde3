package org.eeoutbox.lab.brokers;

import jakarta.jms.JMSContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.eeoutbox.lab.ArtemisBroker;
import org.eeoutbox.lab.BrokerProcess;

/** Artemis through {@code outbox-jms}: topics with shared durable subscriptions. */
final class Artemis implements Broker {

    /** Stays on the proxy, and times out sooner than most injected outages end. */
    private static final String BEHIND_PROXY =
            "?useTopologyForLoadBalancing=false&callTimeout=3000&connectionTTL=6000&clientFailureCheckPeriod=2000";

    private final ArtemisBroker process;

    Artemis(BrokerOptions options) {
        List<String> plugins = new ArrayList<>(List.of(ArtemisPlugins.GracefulShutdown.class.getName()));
        if (options.limitSize()) {
            plugins.add(ArtemisPlugins.SizeLimit.class.getName());
        }
        process = new ArtemisBroker(System.getProperty("java.class.path"), plugins, List.of());
        options.proxies().forEach(proxy -> proxy.start(process.port()));
    }

    @Override
    public BrokerProcess process() {
        return process;
    }

    @Override
    public void create(Channels channels) {
        try (var factory = new ActiveMQConnectionFactory(process.url());
                JMSContext context = factory.createContext();
                var sessions = factory.getServerLocator().createSessionFactory();
                var admin = sessions.createSession()) {
            for (Map.Entry<String, String> subscription :
                    channels.subscriptions().entrySet()) {
                String topic = subscription.getValue();
                if (!admin.addressQuery(SimpleString.of(topic)).isExists()) {
                    admin.createAddress(SimpleString.of(topic), RoutingType.MULTICAST, false);
                }
                context.createSharedDurableConsumer(context.createTopic(topic), subscription.getKey())
                        .close();
            }
        } catch (Exception e) {
            throw new IllegalStateException("Cannot create the topics of " + channels, e);
        }
    }

    @Override
    public Map<String, String> properties(Channels channels, int port) {
        return channels.properties(
                Map.of(
                        "connector", "outbox-jms",
                        "initial-context-factory", "org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory",
                        "provider-url", "tcp://127.0.0.1:" + port + (port == process.port() ? "" : BEHIND_PROXY),
                        "destination-type", "topic"),
                "destination",
                "subscription");
    }

    @Override
    public MessageReader reader(List<String> topics) {
        return new ArtemisReader(process.url(), topics);
    }
}
