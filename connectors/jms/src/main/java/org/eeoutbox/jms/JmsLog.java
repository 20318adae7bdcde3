package org.eeoutbox.jms;

import java.lang.System.Logger.Level;
import org.eeoutbox.internal.LogLimiter;

/** The connector's log messages. Failed sends are logged by the relay. */
final class JmsLog {

    private static final System.Logger LOGGER = System.getLogger("org.eeoutbox.jms");
    private static final LogLimiter LIMITER = new LogLimiter(System::nanoTime);

    private JmsLog() {}

    static void connected(JmsSettings settings, String transactions) {
        LOGGER.log(
                Level.INFO,
                "OUTBOX-501 Channel '" + settings.channel + "' is connected through '" + settings.factory + "', with "
                        + transactions + " transactions.");
    }

    static void cannotReceive(String channel, JmsFailure failure) {
        String suppressed = LIMITER.admit(channel);
        if (suppressed != null) {
            LOGGER.log(
                    Level.WARNING,
                    "OUTBOX-502 Channel '" + channel + "' is reconnecting. " + failure.getMessage() + suppressed);
        }
    }
}
