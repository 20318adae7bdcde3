package org.eeoutbox.relay.consumer;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.Quantities;
import org.eeoutbox.spi.broker.RecordDeserializer;

/**
 * The messaging channel that feeds typed consumers. Immutable.
 *
 * @param name as in {@code mp.messaging.incoming.<name>}
 * @param properties the application's attributes, completed by the connector's binding
 * @param direct whether the outbox opens the connector itself, without Reactive Messaging
 * @param deserializer the channel's deserializer, if the outbox runs it in place of the connector
 * @param warnings the binding's warnings about the attributes
 */
public record IncomingChannel(
        String name,
        ChannelProperties properties,
        boolean direct,
        Optional<RecordDeserializer.Setup> deserializer,
        List<String> warnings) {

    boolean commitsNoOffsets() {
        return properties
                        .value("commit-strategy")
                        .filter("ignore"::equalsIgnoreCase)
                        .isPresent()
                && properties
                        .value("enable.auto.commit")
                        .filter(Quantities::isTrue)
                        .isEmpty();
    }
}
