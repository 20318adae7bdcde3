package org.eeoutbox.relay.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects what the outbox logs. */
final class PlanLog extends Handler {

    private final List<String> lines = new ArrayList<>();

    /** Each line begins with its level. */
    static List<String> of(Runnable action) {
        Logger logger = Logger.getLogger("org.eeoutbox");
        PlanLog log = new PlanLog();
        logger.addHandler(log);
        try {
            action.run();
            return log.lines;
        } finally {
            logger.removeHandler(log);
        }
    }

    @Override
    public void publish(LogRecord logged) {
        lines.add(logged.getLevel() + " " + logged.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
