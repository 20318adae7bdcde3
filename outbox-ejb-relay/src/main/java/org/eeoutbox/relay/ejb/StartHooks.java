package org.eeoutbox.relay.ejb;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Waits for the classes that observe the application's start, however long they take once they have begun. Thread-safe. */
@NullMarked
final class StartHooks {
    /** A module that never gets the events must not keep the consumers waiting for ever. */
    static final long TIMEOUT_NANOS = Duration.ofMinutes(1).toNanos();

    private final Set<Class<?>> expected = new HashSet<>();
    private final Set<Class<?>> running = new HashSet<>();
    private @Nullable Runnable action;
    private long waitingSince;

    synchronized void expect(Class<?> type) {
        expected.add(type);
    }

    synchronized void begun(Class<?> type) {
        if (expected.remove(type)) {
            running.add(type);
        }
    }

    synchronized void ended(Class<?> type) {
        expected.remove(type);
        running.remove(type);
        runIfDone();
    }

    synchronized void whenEnded(Runnable next, long now) {
        action = next;
        waitingSince = now;
        runIfDone();
    }

    synchronized void giveUpIfOverdue(long now) {
        if (action != null && now - waitingSince >= TIMEOUT_NANOS) {
            expected.clear();
            runIfDone();
        }
    }

    private void runIfDone() {
        Runnable next = action;
        if (next != null && expected.isEmpty() && running.isEmpty()) {
            action = null;
            next.run();
        }
    }
}
