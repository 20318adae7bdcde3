package org.eeoutbox.internal.consumer;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Arithmetic for sequences that restart above a floor. After counters have been deleted, aggregates start above that
 * value so that no sequence is used twice. A floor is a whole second, counted in microseconds since 1970.
 */
public final class Sequences {

    /** One second in microseconds. Every sequence floor is a multiple of this. */
    public static final long SECOND = 1_000_000;

    /** The lowest value to which the sequence floor can be raised. No counter that started at 1 reaches it. */
    public static final long LOWEST_FLOOR = 1_000_000_000 * SECOND;

    private Sequences() {}

    /**
     * The sequence before this one, or 0 for the first above a floor, so that consumers see no gap. An aggregate that
     * counts on from a floor therefore misses one gap check in a million events.
     *
     * @param sequence 1 or more
     * @return the previous sequence, or 0
     */
    public static long predecessor(long sequence) {
        return sequence == firstAboveFloor(sequence) ? 0 : sequence - 1;
    }

    /**
     * Explains sequences above a floor to an operator, who might take them for corruption.
     *
     * @param shown the sequences on a page
     * @return a note, if one of them needs it
     */
    public static Optional<String> explain(Stream<OptionalLong> shown) {
        return shown.anyMatch(sequence -> sequence.orElse(0) > LOWEST_FLOOR)
                ? Optional.of("A sequence above 10^15 is normal, and does not count the aggregate's events. With"
                        + " outbox.aggregate.retention, or after restart-sequences, aggregates start above"
                        + " all earlier sequences, so that none is used twice. Consumers see no gap.")
                : Optional.empty();
    }

    /**
     * Finds the first sequence above the nearest possible floor, which has no {@linkplain #predecessor predecessor}.
     *
     * @param sequence 1 or more
     * @return the given sequence or an earlier one; 1 for a counter that started at 1
     */
    public static long firstAboveFloor(long sequence) {
        return sequence > LOWEST_FLOOR ? sequence - (sequence - 1) % SECOND : 1;
    }
}
