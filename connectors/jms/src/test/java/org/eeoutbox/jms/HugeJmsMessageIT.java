package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.event.Startup;
import jakarta.jms.JMSContext;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.lab.ArtemisBroker;
import org.eeoutbox.lab.SmallHeapJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A message that exceeds the heap. Each attempt to receive it counts towards the broker's limit of deliveries. */
@Tag("full")
class HugeJmsMessageIT {
    @Test
    void theChannelStopsAndLeavesItInTheQueue(@TempDir Path folder) throws Exception {
        try (ArtemisBroker broker = new ArtemisBroker("orders");
                var factory = new ActiveMQConnectionFactory(broker.url());
                JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("orders"), new byte[60_000_000]);

            try (SmallHeapJvm node = new SmallHeapJvm(folder, Receiver.class, broker.url())) {
                assertThat(node.awaitOutput("status STOPPED")).containsPattern("status STOPPED: .*'orders'.*-Xmx");
            }

            Enumeration<?> queued =
                    context.createBrowser(context.createQueue("orders")).getEnumeration();
            assertThat(Collections.list(queued)).hasSize(1);
        }
    }

    public static final class Receiver {
        private Receiver() {}

        public static void main(String[] arguments) throws InterruptedException {
            JmsConnector connector = new JmsConnector();
            connector.applicationStarted(new Startup());
            connector
                    .getPublisherBuilder(new SmallRyeConfigBuilder()
                            .withDefaultValues(ArtemisIT.connection(arguments[0]))
                            .withDefaultValue("channel-name", "orders")
                            .build())
                    .forEach(Message::ack)
                    .run();
            SmallHeapJvm.printChanges(() -> {
                IncomingStatus status = connector.incomingChannels().status("orders");
                return "status " + status.state() + ": " + status.detail();
            });
        }
    }
}
