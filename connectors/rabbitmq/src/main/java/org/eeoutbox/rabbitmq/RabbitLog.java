package org.eeoutbox.rabbitmq;

import java.util.Locale;

/** The connector's log messages. The relay logs failed sends. */
enum RabbitLog {
    BLOCKED(
            510,
            System.Logger.Level.WARNING,
            "RabbitMQ has blocked channel '%s': %s. Events stay in the outbox until the alarm clears."),
    UNBLOCKED(511, System.Logger.Level.INFO, "RabbitMQ has unblocked channel '%s'."),
    DISCONNECTED(512, System.Logger.Level.WARNING, "Channel '%s' is not receiving from %s, and will reconnect: %s%s"),
    CONSUMING(513, System.Logger.Level.INFO, "Channel '%s' is subscribed to the queue '%s' of %s.%s");

    private static final System.Logger LOGGER = System.getLogger("org.eeoutbox.rabbitmq");

    private final int id;
    private final System.Logger.Level level;
    private final String format;

    RabbitLog(int id, System.Logger.Level level, String format) {
        this.id = id;
        this.level = level;
        this.format = format;
    }

    void log(Object... parts) {
        LOGGER.log(
                level,
                "OUTBOX-" + id + " " + String.format(Locale.ROOT, format, parts).replaceAll("\\p{Cc}", "?"));
    }
}
