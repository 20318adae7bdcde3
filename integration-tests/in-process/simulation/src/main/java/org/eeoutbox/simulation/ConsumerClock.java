package org.eeoutbox.simulation;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The clock by which the nodes time calls and remember how they have gone. On a loaded machine every call can exceed a timeout of
 * 150 ms, and then nothing drains. So the clock is paused during calls that should be quick. Thread-safe.
 */
final class ConsumerClock {

    private final LongSupplier realClock;
    private long readAt;
    private long time;
    private boolean callsAreQuick;
    private int quickCalls;

    ConsumerClock(LongSupplier realClock) {
        this.realClock = realClock;
        readAt = realClock.getAsLong();
        time = readAt;
    }

    synchronized long nanoTime() {
        advance();
        return time;
    }

    private void advance() {
        long real = realClock.getAsLong();
        if (!callsAreQuick || quickCalls == 0) {
            time += real - readAt;
        }
        readAt = real;
    }

    synchronized void skip(Duration skipped) {
        time += skipped.toNanos();
    }

    /** While this is true, a call that can hang must not use {@link #beginCall}, since it would never time out. */
    synchronized void setCallsAreQuick(boolean quick) {
        advance();
        callsAreQuick = quick;
    }

    /** Returns what the call must run when it ends. */
    synchronized Runnable beginCall() {
        if (!callsAreQuick) {
            return () -> {};
        }
        addQuickCalls(1);
        return () -> addQuickCalls(-1);
    }

    private synchronized void addQuickCalls(int calls) {
        advance();
        quickCalls += calls;
    }
}
