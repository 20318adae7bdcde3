package org.eeoutbox.jms;

import java.lang.System.Logger.Level;
import org.eeoutbox.internal.log.LogMessage;

/** The connector's log messages. Failed sends are logged by the relay. */
enum JmsLog implements LogMessage {
    CONNECTED(501, Level.INFO, "Channel '%s' is connected through '%s', with %s transactions."),
    RECONNECTING(502, Level.WARNING, "Channel '%s' is reconnecting. %s"),
    NOT_IN_JNDI(504, Level.WARNING, "Channel '%s' cannot publish, so its events will wait in the outbox. %s."),
    RECOVERED(541, Level.INFO, "Channel '%s' is receiving from JMS again.");

    @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
    private final Definition definition;

    JmsLog(int id, Level level, String format) {
        definition = new Definition("org.eeoutbox.jms", id, level, format);
    }

    @Override
    public Definition definition() {
        return definition;
    }
}
