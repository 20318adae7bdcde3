package org.eeoutbox.tests.enterprise;

import java.net.URI;
import java.time.Duration;
import org.eeoutbox.lab.AppServer;

/** A running server with the data source jdbc/shop, the queue jms/orders and an operator. Not thread-safe. */
record EarServer(AppServer process, URI health, URI metrics) implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final String USER = "olga";
    static final String PASSWORD = "only-for-tests";

    /** One that serves health and metrics at the standard paths. */
    EarServer(AppServer process) {
        this(process, process.uri().resolve("health"), process.uri().resolve("metrics"));
    }

    @Override
    public void close() {
        process.close();
    }
}
