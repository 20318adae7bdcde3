package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.inject.spi.Extension;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Gets the guards' DEBUG messages into each server's log, without configuring the server. */
public class GuardLog implements Extension {
    private static final Logger GUARDS = Logger.getLogger("org.eeoutbox.guard");

    public GuardLog() {
        GUARDS.setLevel(Level.FINE);
        GUARDS.setFilter(message -> {
            if (message.getLevel().intValue() < Level.INFO.intValue()) {
                Logger.getLogger("shop").info(message.getMessage());
            }
            return true;
        });
    }
}
