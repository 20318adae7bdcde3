package org.eeoutbox.relay.channel;

import java.time.Duration;
import org.eeoutbox.spi.broker.BoundChannel;

/** One validated channel of the outbox. */
record ChannelSettings(String name, String connector, BoundChannel bound) {

    Duration deliveryTimeout() {
        return bound.deliveryTimeout();
    }
}
