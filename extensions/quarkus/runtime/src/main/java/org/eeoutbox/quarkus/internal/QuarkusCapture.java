package org.eeoutbox.quarkus.internal;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Singleton;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.jpa.capture.CaptureDeployment;
import org.eeoutbox.spi.EventClasses;
import org.jspecify.annotations.Nullable;

/** Passes every event to capture, which takes out the outbox's. Thread-safe. */
@Singleton
public class QuarkusCapture {

    /** Null at first, since Quarkus fires events before the configuration of the run exists. */
    private volatile @Nullable CaptureDeployment capture;

    QuarkusCapture() {}

    void connect(CaptureDeployment checked) {
        capture = checked;
    }

    void fired(@Observes Object event) {
        pass(event, false);
    }

    void firedAsync(@ObservesAsync Object event) {
        pass(event, true);
    }

    private void pass(Object event, boolean async) {
        CaptureDeployment ready = capture;
        if (ready != null) {
            ready.fired(event, async, () -> true);
        } else if (EventClasses.hierarchy(event.getClass()).stream()
                .anyMatch(type -> type.isAnnotationPresent(Outboxed.class))) {
            throw new OutboxConfigurationException(
                    "The event " + event.getClass().getName()
                            + " was fired before the outbox had started. Fire it in an observer of StartupEvent, or later.");
        }
    }
}
