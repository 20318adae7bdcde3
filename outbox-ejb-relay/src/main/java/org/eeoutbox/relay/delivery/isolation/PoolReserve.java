package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;

/**
 * Keeps the slow calls of all channels from emptying the default store's pool. For every three of them, two connections stay free,
 * up to twelve. Thread-safe.
 *
 * <p>The pool's size is unknown, and so is whether a call holds a connection at all. So the free connections are counted, and
 * each call that begins or ends afterwards is taken to change that number by one. While no call is slow, nothing is counted.
 */
public final class PoolReserve {

    /** Whether another call may begin. */
    enum Room {
        ENOUGH,
        /** Not known before {@link #count} has run. */
        UNKNOWN,
        NONE
    }

    private static final int MAX_RESERVE = 12;
    private static final long VALID_NANOS = Duration.ofSeconds(10).toNanos();

    // A count that finds too few has emptied the pool for a moment, so it is repeated ever more rarely. The first
    // repetition comes soon, since the pool may only have been opening connections.
    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(250).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(30).toNanos();

    /**
     * The result of a count.
     *
     * @param available the free connections, and those of the slow calls
     * @param exact false if it has found all that it has asked for, so that there may be more
     */
    private record Count(int available, boolean exact, long at, long validNanos) {}

    private static final Count NO_COUNT = new Count(0, false, 0, 0);

    private final IntUnaryOperator meter;
    private final LongSupplier clock;
    private final Object counting = new Object();
    private Count last = NO_COUNT;
    private int calls;

    public PoolReserve(PoolMeter meter, LongSupplier nanoClock) {
        this(meter::count, nanoClock);
    }

    /** The meter tells how many of so many connections are free. */
    public PoolReserve(IntUnaryOperator meter, LongSupplier nanoClock) {
        this.meter = meter;
        this.clock = nanoClock;
    }

    /** A call is slow, or has begun beside slow ones. */
    synchronized void add() {
        calls++;
    }

    synchronized void remove() {
        if (--calls == 0) {
            last = NO_COUNT;
        }
    }

    /** A call that is not expected to be slow may use half of the reserve. Does not block. */
    synchronized Room room(boolean expectedSlow) {
        if (last.validNanos() == 0 || clock.getAsLong() - last.at() >= last.validNanos()) {
            return Room.UNKNOWN;
        }
        if (last.available() - calls > (expectedSlow ? reserve() : reserve() / 2)) {
            return Room.ENOUGH;
        }
        return last.exact() ? Room.NONE : Room.UNKNOWN;
    }

    /** Whether the counts keep finding too few connections for a further slow call. Does not block. */
    synchronized boolean isShort() {
        return last.exact() && last.available() - calls <= reserve();
    }

    private int reserve() {
        return Math.min(MAX_RESERVE, (calls + 1) * 2 / 3);
    }

    /** Counts the free connections, unless another thread has just done so. Blocks for a moment. */
    void count() {
        synchronized (counting) {
            int before;
            int wanted;
            synchronized (this) {
                if (room(/* expectedSlow= */ true) != Room.UNKNOWN) {
                    return;
                }
                before = calls;
                wanted = reserve() + 1;
            }
            int free = meter.applyAsInt(wanted);
            synchronized (this) {
                int available = Math.min(before, calls) + free;
                last = new Count(available, free < wanted, clock.getAsLong(), validity(free < wanted));
            }
        }
    }

    private long validity(boolean exact) {
        if (!exact) {
            return VALID_NANOS;
        }
        return last.exact() ? Math.min(MAX_PAUSE_NANOS, last.validNanos() * 4) : MIN_PAUSE_NANOS;
    }
}
