package org.eeoutbox.jpa.capture;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.OutboxConfigurationException;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that event classes have what they need, such as a key or a format. A class that the application uses fails the
 * deployment, and any other fails when it is fired. Thread-safe.
 */
@NullMarked
final class ClassSettings {

    private final Payloads payloads;
    private final Set<Class<?>> unusedAndNotPassed = ConcurrentHashMap.newKeySet();

    ClassSettings(Payloads payloads, Set<Class<?>> unused) {
        this.payloads = payloads;
        unusedAndNotPassed.addAll(unused);
    }

    void checkAtStart(EventType type) {
        try {
            check(type);
        } catch (OutboxConfigurationException e) {
            if (!unusedAndNotPassed.contains(type.eventClass())) {
                throw e;
            }
            CaptureDeployment.LOG.log(
                    System.Logger.Level.INFO,
                    "OUTBOX-114 The application does not appear to use the event class {0}. Firing it would fail: {1}",
                    type.eventClass().getName(),
                    e.getMessage());
        }
    }

    /** Does not rely on the start's check, since a startup bean may fire before it. */
    void checkAtFire(EventType type) {
        if (unusedAndNotPassed.contains(type.eventClass())) {
            check(type);
        }
    }

    private void check(EventType type) {
        payloads.check(type);
        unusedAndNotPassed.remove(type.eventClass());
    }
}
