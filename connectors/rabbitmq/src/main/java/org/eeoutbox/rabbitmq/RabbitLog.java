package org.eeoutbox.rabbitmq;

import java.lang.System.Logger.Level;
import org.eeoutbox.internal.log.LogMessage;

/** The connector's log messages. The relay logs failed sends. */
enum RabbitLog implements LogMessage {
    BLOCKED(
            510,
            Level.WARNING,
            "RabbitMQ has blocked channel '%s': %s. Events stay in the outbox until the alarm clears."),
    UNBLOCKED(511, Level.INFO, "RabbitMQ has unblocked channel '%s'."),
    DISCONNECTED(512, Level.WARNING, "Channel '%s' is not receiving from %s, and will reconnect: %s%s"),
    CONSUMING(513, Level.INFO, "Channel '%s' is subscribed to the queue '%s' of %s.%s");

    @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
    private final Definition definition;

    RabbitLog(int id, Level level, String format) {
        definition = new Definition("org.eeoutbox.rabbitmq", id, level, format);
    }

    @Override
    public Definition definition() {
        return definition;
    }
}
