package org.eeoutbox.it.classes;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** Fires events in strict mode, and collects the warnings OUTBOX-108 of the deployment and of the events. */
abstract class EventClassFixture {

    static final List<String> WARNINGS = new CopyOnWriteArrayList<>();
    private static final Logger LOG = Logger.getLogger("org.eeoutbox.capture");

    @Inject
    Event<Object> events;

    @BeforeAll
    static void listen() {
        LOG.setFilter(line -> !line.getMessage().startsWith("OUTBOX-108")
                || !WARNINGS.add(new SimpleFormatter().formatMessage(line)));
    }

    @AfterEach
    void forget() {
        WARNINGS.clear();
    }

    @AfterAll
    static void stopListening() {
        LOG.setFilter(null);
    }

    /** Returns the published body. */
    String publish(TestOutbox outbox, Object event) {
        outbox.inTransaction(() -> events.fire(event));
        outbox.relay();
        var published = outbox.published();
        return new String(published.get(published.size() - 1).payload().orElseThrow(), UTF_8);
    }
}
