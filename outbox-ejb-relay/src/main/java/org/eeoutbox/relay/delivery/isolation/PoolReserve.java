package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;

/**
 * Keeps the calls of all channels from emptying the default store's pool. For every three of them, two connections stay free,
 * up to twelve. Thread-safe.
 *
 * <p>The pool's size is unknown, and so is whether a call holds a connection at all. So the free connections are counted, and
 * each call that begins or ends afterwards is taken to change that number by one. While only a few calls run, nothing is counted.
 */
public final class PoolReserve {

    /** Whether another call may begin. */
    enum Room {
        ENOUGH,
        /** Not known before {@link #count} has run. */
        UNKNOWN,
        NONE
    }

    static final int MAX_RESERVE = 12;
    private static final long VALID_NANOS = Duration.ofSeconds(10).toNanos();

    // A count that finds too few is repeated soon, since the pool may only have been opening connections. It may also
    // have emptied the pool for a moment, so the pause grows while the results do not improve.
    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(100).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(30).toNanos();
    private static final int MISSES_OF_A_SHORTAGE = 5;

    /**
     * The result of counting the pool's free connections.
     *
     * @param latest the free connections plus the running calls, each of which is assumed to hold one
     * @param available like {@code latest}, but in a shortage the better of the last two counts, since a busy machine can cut one short
     * @param best the highest result since the counts began to find too few
     * @param misses the counts in a row that have found too few, beginning with the best
     */
    private record Count(int latest, int available, int best, int misses, long at, long validNanos) {

        Count next(int found, boolean enough, long now) {
            if (enough) {
                return new Count(found, found, found, 0, now, VALID_NANOS);
            }
            if (misses == 0 || found > best) {
                return new Count(found, found, found, 1, now, MIN_PAUSE_NANOS);
            }
            return new Count(
                    found, Math.max(found, latest), best, misses + 1, now, Math.min(MAX_PAUSE_NANOS, validNanos * 3));
        }
    }

    private static final Count NO_COUNT = new Count(0, 0, 0, 0, 0, 0);

    private final IntUnaryOperator meter;
    private final LongSupplier clock;
    private final Object counting = new Object();
    private Count last = NO_COUNT;
    private int calls;

    public PoolReserve(PoolMeter meter, LongSupplier nanoClock) {
        this(meter::count, nanoClock);
    }

    /** Creates a reserve whose {@code meter} is given a number of connections, and returns how many of them are free. */
    public PoolReserve(IntUnaryOperator meter, LongSupplier nanoClock) {
        this.meter = meter;
        this.clock = nanoClock;
    }

    /** Counts a call as holding a connection. */
    synchronized void add() {
        calls++;
    }

    synchronized void remove() {
        if (--calls == 0 && last.misses() > 0) {
            last = NO_COUNT;
        }
    }

    synchronized int calls() {
        return calls;
    }

    /** Whether another call would leave the whole reserve free, or half of it without {@code keepWholeReserve}. Does not block. */
    synchronized Room room(boolean keepWholeReserve) {
        if (last.validNanos() == 0 || clock.getAsLong() - last.at() >= last.validNanos()) {
            return Room.UNKNOWN;
        }
        if (fits(keepWholeReserve)) {
            return Room.ENOUGH;
        }
        return last.misses() > 0 ? Room.NONE : Room.UNKNOWN;
    }

    /** Whether the counts keep finding too few connections for a further call. Does not block. */
    synchronized boolean isShort(boolean keepWholeReserve) {
        return last.misses() >= MISSES_OF_A_SHORTAGE && !fits(keepWholeReserve);
    }

    private boolean fits(boolean keepWholeReserve) {
        return last.available() - calls > (keepWholeReserve ? reserve() : reserve() / 2);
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
                if (room(/* keepWholeReserve= */ true) != Room.UNKNOWN) {
                    return;
                }
                before = calls;
                wanted = reserve() + 1;
            }
            int free = meter.applyAsInt(wanted);
            synchronized (this) {
                last = last.next(Math.min(before, calls) + free, free >= wanted, clock.getAsLong());
            }
        }
    }
}
