package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;

/**
 * Keeps the calls of all channels from emptying the default store's pool. For every three of them, two connections stay free,
 * up to twelve. Thread-safe.
 *
 * <p>The pool's size is unknown, and so is whether a call holds a connection at all. So the free connections are counted, and
 * each call that begins or ends afterwards is taken to change that number by one. While only a few calls run, nothing is counted.
 *
 * <p>Quick calls end during a count, and their connections are then among the free ones. So a count also asks for as many
 * connections as such calls have lately used, and they reuse its result for a second.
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

    private static final long REUSE_NANOS = Duration.ofSeconds(1).toNanos();

    // Calls count as quick while so many have ended in a row, each within this time of the one before.
    private static final int QUICK_ENDS = 8;
    private static final long QUICK_GAP_NANOS = Duration.ofMillis(100).toNanos();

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

        Count expired() {
            return new Count(latest, available, best, 0, at, 0);
        }
    }

    private final IntUnaryOperator meter;
    private final LongSupplier clock;
    private final Object counting = new Object();
    private final Set<Object> calls = new HashSet<>();
    private Count last = new Count(0, 0, 0, 0, 0, 0);

    /** How many counts have ended. */
    private long counts;

    private int endsInARow;
    private long lastEndAt;

    // The most and the fewest calls at once since the last count began.
    private int mostCalls;
    private int fewestCalls;

    public PoolReserve(PoolMeter meter, LongSupplier nanoClock) {
        this(meter::count, nanoClock);
    }

    /** Creates a reserve whose {@code meter} is given a number of connections, and returns how many of them are free. */
    public PoolReserve(IntUnaryOperator meter, LongSupplier nanoClock) {
        this.meter = meter;
        this.clock = nanoClock;
    }

    /** Counts a call as holding a connection. */
    synchronized void add(Object call) {
        calls.add(call);
        mostCalls = Math.max(mostCalls, calls.size());
    }

    synchronized void remove(Object call) {
        calls.remove(call);
        long now = clock.getAsLong();
        endsInARow = now - lastEndAt < QUICK_GAP_NANOS ? Math.min(QUICK_ENDS, endsInARow + 1) : 1;
        lastEndAt = now;
        fewestCalls = Math.min(fewestCalls, calls.size());
        if (calls.isEmpty() && last.misses() > 0) {
            last = last.expired();
        }
    }

    synchronized int calls() {
        return calls.size();
    }

    /** Whether another call would leave the whole reserve free, or half of it without {@code keepWholeReserve}. Does not block. */
    synchronized Room room(boolean keepWholeReserve) {
        if (hasExpired()) {
            return Room.UNKNOWN;
        }
        if (fits(keepWholeReserve)) {
            return Room.ENOUGH;
        }
        return last.misses() > 0 ? Room.NONE : Room.UNKNOWN;
    }

    /** Like {@link #room}, for a call that can wait for a quick one to end. While calls are quick, a recent count decides. */
    synchronized Room roomBehindQuickCalls(boolean keepWholeReserve) {
        if (counts > 0 && areCallsQuick() && clock.getAsLong() - last.at() < REUSE_NANOS) {
            return fits(keepWholeReserve) ? Room.ENOUGH : Room.NONE;
        }
        return room(keepWholeReserve);
    }

    /** Whether the counts keep finding too few connections for a further call. Does not block. */
    synchronized boolean isShort(boolean keepWholeReserve) {
        return last.misses() >= MISSES_OF_A_SHORTAGE && !fits(keepWholeReserve);
    }

    private boolean areCallsQuick() {
        return endsInARow == QUICK_ENDS && clock.getAsLong() - lastEndAt < QUICK_GAP_NANOS;
    }

    private boolean hasExpired() {
        return last.validNanos() == 0 || clock.getAsLong() - last.at() >= last.validNanos();
    }

    private boolean fits(boolean keepWholeReserve) {
        int reserve = reserve(calls.size());
        return last.available() - calls.size() > (keepWholeReserve ? reserve : reserve / 2);
    }

    private static int reserve(int calls) {
        return Math.min(MAX_RESERVE, (calls + 1) * 2 / 3);
    }

    /** The connections to ask for. If quick calls have outgrown a valid count, the next one makes room for half as many more. */
    private int wanted() {
        if (!areCallsQuick()) {
            return reserve(calls.size()) + 1;
        }
        int quick = mostCalls - fewestCalls;
        return reserve(mostCalls) + 1 + quick + (hasExpired() ? 0 : quick / 2);
    }

    /** Counts the free connections, unless another thread has just done so. Blocks for a moment. */
    void count() {
        long seen;
        synchronized (this) {
            seen = counts;
        }
        synchronized (counting) {
            Set<Object> throughout;
            int wanted;
            synchronized (this) {
                if (room(/* keepWholeReserve= */ true) != Room.UNKNOWN || (counts != seen && areCallsQuick())) {
                    return;
                }
                throughout = new HashSet<>(calls);
                wanted = wanted();

                mostCalls = calls.size();
                fewestCalls = calls.size();
            }
            int free = meter.applyAsInt(wanted);
            synchronized (this) {
                // A call that began meanwhile may still be waiting for its connection.
                throughout.retainAll(calls);
                last = last.next(throughout.size() + free, free >= wanted, clock.getAsLong());
                counts++;
            }
        }
    }
}
