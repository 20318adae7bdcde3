package org.eeoutbox.jpa.store;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the store's log until it is closed. */
final class StoreLog extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger("org.eeoutbox.store");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    StoreLog() {
        logger.addHandler(this);
    }

    List<String> lines(String id) {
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
