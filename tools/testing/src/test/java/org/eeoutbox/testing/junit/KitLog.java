package org.eeoutbox.testing.junit;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the outbox's log until it is closed. */
final class KitLog extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger("org.eeoutbox");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    KitLog() {
        logger.addHandler(this);
    }

    List<String> lines(String id) {
        return lines.stream().filter(line -> line.startsWith(id)).toList();
    }

    /** Includes errors. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    @Override
    public void publish(LogRecord logged) {
        lines.add(logged.getMessage());
        if (logged.getLevel().intValue() >= Level.WARNING.intValue()) {
            warnings.add(logged.getMessage());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
