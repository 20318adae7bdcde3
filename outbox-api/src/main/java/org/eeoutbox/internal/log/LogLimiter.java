package org.eeoutbox.internal.log;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Admits one log message of each kind per minute and counts the suppressed ones. Thread-safe. */
public final class LogLimiter {

    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Window(long start, long suppressed) {}

    private final LongSupplier nanoClock;
    private final Map<String, Window> windows = new HashMap<>();

    /**
     * Creates a limiter.
     *
     * @param nanoClock a monotonic clock, such as {@code System::nanoTime}
     */
    public LogLimiter(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Decides whether a message may be logged now.
     *
     * @param kind what makes messages alike; from a small set, because kinds are never evicted
     * @return the suffix to append to the message, often empty; {@code null} if the message is suppressed
     */
    public synchronized @Nullable String admit(String kind) {
        long now = nanoClock.getAsLong();
        Window last = windows.get(kind);
        if (last != null && now - last.start < WINDOW_NANOS) {
            windows.put(kind, new Window(last.start, last.suppressed + 1));
            return null;
        }
        windows.put(kind, new Window(now, 0));
        return last == null || last.suppressed == 0
                ? ""
                : " (and " + last.suppressed + " more since the last such message)";
    }
}
