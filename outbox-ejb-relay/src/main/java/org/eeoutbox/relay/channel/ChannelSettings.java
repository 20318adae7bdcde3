package org.eeoutbox.relay.channel;

import java.time.Duration;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.spi.broker.BoundChannel;

/** One validated channel of the outbox. */
record ChannelSettings(String name, String connector, BoundChannel bound, Map<String, String> defaults) {

    ChannelSettings(String name, String connector, BoundChannel bound) {
        this(name, connector, bound, Map.of());
    }

    ChannelProperties properties(Config config) {
        return new ChannelProperties(config, MessagingKeys.channel(name), defaults);
    }

    Duration deliveryTimeout() {
        return bound.deliveryTimeout();
    }
}
