package org.eeoutbox.relay.channel;

/** The same tests where the relay feeds the connector itself, without Reactive Messaging. */
class DirectKafkaChannelIT extends OutboxKafkaChannelIT {
    @Override
    protected boolean usesReactiveMessaging() {
        return false;
    }
}
