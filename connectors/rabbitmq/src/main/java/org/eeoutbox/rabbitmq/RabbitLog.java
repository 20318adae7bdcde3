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
    DISCONNECTED(512, Level.WARNING, "Channel '%s' is not receiving from %s, and will reconnect: %s"),
    CONSUMING(513, Level.INFO, "Channel '%s' is subscribed to the queue '%s' of %s."),
    REDELIVERING(514, Level.WARNING, "Channel '%s' delivers its %d unacked messages again: %s"),
    RETURNED(
            515,
            Level.WARNING,
            "Channel '%s' has received a message that was returned to the queue '%s' %d times. Each reconnection or consumer"
                    + " timeout counts for all prefetched messages, and a quorum queue drops them at its delivery limit, by"
                    + " default 20. Fix the failing consumer, or raise the limit."),
    UNBOUND(516, Level.WARNING, "Channel '%s' may be missing new events, and keeps trying. %s"),
    BOUND(517, Level.INFO, "Channel '%s' has bound its queue '%s' again."),
    BINDING_LOST(
            518,
            Level.WARNING,
            "Channel '%s' found the binding of its queue '%s' missing, because the exchange '%s' was deleted or replaced"
                    + " within the last %s. Messages may have been dropped. Replay the events that were published from then"
                    + " until the queue is bound again (OUTBOX-517)."),
    NO_MARKER(
            519,
            Level.INFO,
            "Channel '%s' restores its binding without a warning if the exchange '%s' is replaced, because it cannot create"
                    + " and bind the marker exchange '%s': %s. That needs the permissions to configure and read the marker,"
                    + " and to write to the exchange."),
    NO_DELIVERY_LIMIT(
            532,
            Level.WARNING,
            "Channel '%s' has delivered a failing message %d times from memory. RabbitMQ does not count those deliveries,"
                    + " so the message reaches no delivery limit, and blocks the queue '%s' until it succeeds. To dead-letter"
                    + " such messages, set 'failure-strategy=reject' on the incoming channel, or 'prefetch=1' to let the"
                    + " queue's delivery limit apply.");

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
