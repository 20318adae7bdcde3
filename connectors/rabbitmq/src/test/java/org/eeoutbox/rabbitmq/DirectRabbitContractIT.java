package org.eeoutbox.rabbitmq;

import org.junit.jupiter.api.Tag;

/** The same tests where the relay feeds the connector itself, without Reactive Messaging. */
@Tag("full")
class DirectRabbitContractIT extends RabbitContractIT {
    @Override
    protected boolean usesReactiveMessaging() {
        return false;
    }
}
