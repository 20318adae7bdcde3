package org.eeoutbox.quarkus.internal;

import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.inject.Singleton;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.jpa.capture.CaptureDeployment;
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

    /** Called by the application's observer methods, to which the build has added a handler. */
    public static void observerFailed(Throwable thrown, Object event) {
        ArcContainer container = Arc.container();
        if (container == null || !container.isRunning()) {
            return;
        }
        CaptureDeployment ready = container.instance(QuarkusCapture.class).get().capture;
        if (ready != null) {
            ready.observerFailed(event, thrown);
        }
    }

    void first(@Observes @Priority(Integer.MIN_VALUE) Object event) {
        CaptureDeployment ready = capture;
        if (ready != null) {
            ready.beforeObservers(event, () -> true);
        }
    }

    void last(@Observes @Priority(Integer.MAX_VALUE) Object event, EventMetadata metadata) {
        pass(event, metadata, false);
    }

    void firedAsync(@ObservesAsync Object event, EventMetadata metadata) {
        pass(event, metadata, true);
    }

    private void pass(Object event, EventMetadata metadata, boolean async) {
        CaptureDeployment ready = capture;
        if (ready != null) {
            ready.fired(event, metadata::getQualifiers, async, () -> true);
        } else if (EventClasses.hierarchy(event.getClass()).stream()
                .anyMatch(type -> type.isAnnotationPresent(Outboxed.class))) {
            throw new OutboxConfigurationException(
                    "The event " + event.getClass().getName()
                            + " was fired before the outbox had started. Fire it in an observer of StartupEvent, or later.");
        }
    }
}
