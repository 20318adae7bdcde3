package org.eeoutbox.internal.connector;

import java.lang.System.Logger.Level;
import org.eeoutbox.internal.log.LogMessage;

/** The log messages that the connectors share. */
public enum ConnectorLog implements LogMessage {
    /** The broker has deleted records that were not read yet. */
    RECORDS_LOST(
            540,
            Level.ERROR,
            "Channel '%s' has lost the offsets %d to %d of %s-%d, since the broker deleted records before they were read."
                    + " It goes on at offset %d. With 'auto.offset.reset=latest', the broker may still have the later ones:"
                    + " move the group's offset back to read them. Have the producer replay the deleted events, and lengthen"
                    + " the topic's retention."),
    /** A queue's client has run out of memory. */
    OUT_OF_MEMORY(542, Level.ERROR, "Channel '%s' has run out of memory. %s");

    @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
    private final Definition definition;

    ConnectorLog(int id, Level level, String format) {
        definition = new Definition("org.eeoutbox.connector", id, level, format);
    }

    @Override
    public Definition definition() {
        return definition;
    }
}
