package org.eeoutbox.rabbitmq;

/** The same tests where the relay feeds the connector itself, without Reactive Messaging. */
class DirectRabbitContractIT extends RabbitContractIT {
    @Override
    protected boolean usesReactiveMessaging() {
        return false;
    }
}
