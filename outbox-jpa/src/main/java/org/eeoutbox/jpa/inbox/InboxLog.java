package org.eeoutbox.jpa.inbox;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.LogLimiter;

/**
 * Logs what is wrong with deliveries: of each consumer and kind one message a minute, with the number of those that it
 * stands for. The inbox has the ids from 300 to 349. Safe for use by several threads.
 */
final class InboxLog {

    private static final Logger LOGGER = Log.named("org.eeoutbox.inbox");

    private final LogLimiter limiter;

    InboxLog(LongSupplier nanoClock) {
        this.limiter = new LogLimiter(nanoClock);
    }

    /** A setting that is allowed, but not good. */
    static void warn(String sentence) {
        LOGGER.log(Level.WARNING, "OUTBOX-310 {0}", sentence);
    }

    /** Duplicates are what the inbox is for: nobody has to act on them. */
    void arrived(Arrival arrival, String consumer, String sentence) {
        switch (arrival) {
            case GAP -> log(Level.WARNING, 301, arrival, consumer, sentence);
            case INVERSION -> log(Level.WARNING, 302, arrival, consumer, sentence);
            case LATE_DUPLICATE -> log(Level.INFO, 303, arrival, consumer, sentence);
            case REPEAT -> LOGGER.log(Level.DEBUG, "OUTBOX-304 {0}", sentence);
            case UNORDERED_DUPLICATE -> LOGGER.log(Level.DEBUG, "OUTBOX-305 {0}", sentence);
            case IN_ORDER -> {
                // as it should be
            }
        }
    }

    private void log(Level level, int id, Arrival arrival, String consumer, String sentence) {
        String more = limiter.admit(arrival + " " + consumer);
        if (more != null) {
            LOGGER.log(level, "OUTBOX-" + id + " {0}{1}", sentence, more);
        }
    }
}
