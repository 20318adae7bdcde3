package org.eeoutbox.relay.ejb;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Waits for the classes that observe the application's start. Thread-safe. */
@NullMarked
final class StartHooks {
    /** A module may never get the events, and an observer may itself wait for a consumer. */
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

    /** Returns the classes whose observers had begun, if it gives up now. */
    synchronized List<String> giveUpIfOverdue(long now) {
        if (action == null || now - waitingSince < TIMEOUT_NANOS) {
            return List.of();
        }
        List<String> unfinished = running.stream().map(Class::getName).sorted().toList();
        expected.clear();
        running.clear();
        runIfDone();
        return unfinished;
    }

    private void runIfDone() {
        Runnable next = action;
        if (next != null && expected.isEmpty() && running.isEmpty()) {
            action = null;
            next.run();
        }
    }
}
