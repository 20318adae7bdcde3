package com.example.ledger;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.eeoutbox.spi.broker.ChannelAttributes;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.eeoutbox.spi.broker.ConnectorControl;

/** An application's own binding, written against the public API only. */
public final class LedgerBinding implements BrokerBinding {

    @Override
    public String name() {
        return "Ledger";
    }

    /** The built-in Kafka binding claims this name too. */
    @Override
    public boolean supports(String connector) {
        return connector.equals(LedgerConnector.NAME);
    }

    @Override
    public Map<String, String> defaults() {
        return Map.of("mp.messaging.connector." + LedgerConnector.NAME + ".sync", "true");
    }

    @Override
    public BoundChannel bind(ChannelAttributes channel) {
        channel.require("sync", "false", "anything else loses acked events", "true");
        return new LedgerChannel();
    }

    private static final class LedgerChannel implements BoundChannel {

        @Override
        public Object message(OutboxEvent event, CloudEventAttributes cloudEvent) {
            Map<String, String> attributes = new HashMap<>(event.message().headers());
            cloudEvent.forEach(event, attributes::put);
            return Message.of(event.message().payload().orElse(new byte[0]))
                    .addMetadata(new LedgerConnector.Entry(attributes));
        }

        @Override
        public Duration deliveryTimeout() {
            return Duration.ofMinutes(5);
        }

        @Override
        public Optional<Trouble> classify(Throwable failure) {
            return failure instanceof IllegalArgumentException ? Optional.of(Trouble.PERMANENT) : Optional.empty();
        }

        @Override
        public Optional<ConnectorControl> control() {
            return Optional.of(connector -> ((LedgerConnector) connector).close());
        }
    }
}
