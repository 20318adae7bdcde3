package org.eeoutbox.testing.junit;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the outbox's log until it is closed. */
public final class KitLog extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger("org.eeoutbox");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    public KitLog() {
        logger.addHandler(this);
    }

    public List<String> lines(String id) {
        return lines.stream().filter(line -> line.startsWith(id)).toList();
    }

    @Override
    public void publish(LogRecord logged) {
        lines.add(logged.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
