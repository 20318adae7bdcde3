package org.eeoutbox.relay;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogMessage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Logs that a failed event has succeeded after all. An event that a failure's message has named always gets this message. The others
 * share one a minute, as their failures did. Thread-safe.
 */
@NullMarked
public final class RecoveryLog {

    /** Takes the event, its channel, and what has become of it. */
    public static final LogMessage RECOVERED = () -> new LogMessage.Definition(
            "org.eeoutbox.relay", 362, Level.INFO, "Event %s of channel '%s' has been %s after all.");

    /** Events that were discarded, or have succeeded on another node, are never taken out. */
    private static final int MAX_NAMED = 1_000;

    private final Set<Object> named = ConcurrentHashMap.newKeySet();
    private final LogMessage message;
    private final LogLimiter limiter;

    /** The message is {@link #RECOVERED}, perhaps with the name of a store. */
    public RecoveryLog(LogMessage message, LogLimiter limiter) {
        this.message = message;
        this.limiter = limiter;
    }

    /** A failure's message has named the event with this id. */
    public void named(Object id) {
        if (named.size() >= MAX_NAMED) {
            named.clear();
        }
        named.add(id);
    }

    /** Forgets an event, and returns whether a message has named it. Cheap enough for every event. */
    public boolean forget(Object id) {
        return named.remove(id);
    }

    /** Logs an event's recovery. The consumer is null if the event has been delivered as a whole. */
    public void log(boolean wasNamed, String event, String channel, @Nullable String consumer) {
        String outcome = consumer == null ? "delivered" : "processed by the consumer '" + consumer + "'";
        if (wasNamed) {
            message.log(event, channel, outcome);
        } else {
            message.limited(limiter, channel + ' ' + consumer, null, event, channel, outcome);
        }
    }
}
