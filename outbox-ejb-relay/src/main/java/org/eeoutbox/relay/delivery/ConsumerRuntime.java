package org.eeoutbox.relay.delivery;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import org.jspecify.annotations.Nullable;

/** Starts the delivery engine after the application's own {@code Startup} observers. Thread-safe. */
@ApplicationScoped
public class ConsumerRuntime {

    private @Nullable DeliveryEngine engine;
    private boolean started;

    /** Servers differ in whether this comes before or after the relay's start. */
    synchronized void applicationStarted(@Observes @Priority(Integer.MAX_VALUE) Startup event) {
        if (!started && engine != null) {
            engine.start();
        }
        started = true;
    }

    /** Starts the engine now, or when the application has started. */
    public synchronized void run(DeliveryEngine created) {
        engine = created;
        if (started) {
            created.start();
        }
    }
}
