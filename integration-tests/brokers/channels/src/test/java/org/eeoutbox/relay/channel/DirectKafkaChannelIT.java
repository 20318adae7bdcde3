package org.eeoutbox.relay.channel;

import org.junit.jupiter.api.Tag;

/** The same tests where the relay feeds the connector itself, without Reactive Messaging. */
@Tag("full")
class DirectKafkaChannelIT extends OutboxKafkaChannelIT {
    @Override
    protected boolean usesReactiveMessaging() {
        return false;
    }
}
