package org.eeoutbox.relay.kafka;

import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Supplies record timestamps once the broker has rejected those of this node's clock. Only the rejection's text has the
 * broker's time. If that text changes, events wait until the node's clock is corrected. Thread-safe.
 */
final class BrokerClock {

    private static final Pattern RANGE = Pattern.compile("timestamp should be within \\[(-?\\d+), (-?\\d+)]");

    private final LongSupplier nanoClock;
    private volatile @Nullable Long offsetMillis;

    BrokerClock(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Returns the broker's estimated time for a record, or null to let the producer set the timestamp. */
    @Nullable
    Long timestamp() {
        Long offset = offsetMillis;
        return offset == null ? null : offset + nanoClock.getAsLong() / 1_000_000;
    }

    /** Returns whether this failure is the first to reveal a skew. */
    synchronized boolean adjust(Throwable failure) {
        Matcher range = RANGE.matcher(String.valueOf(failure.getMessage()));
        if (!range.find()) {
            return false;
        }
        boolean first = offsetMillis == null;
        long time = within(Long.parseLong(range.group(1)), Long.parseLong(range.group(2)));
        offsetMillis = time - nanoClock.getAsLong() / 1_000_000;
        return first;
    }

    /**
     * The bounds are the broker's time minus and plus a tolerance. An unlimited tolerance is {@code Long.MAX_VALUE}, and
     * gives the exact time. Otherwise stay near the upper bound, since old timestamps would shorten the retention.
     */
    private static long within(long earliest, long latest) {
        if (latest < 0) {
            return latest - Long.MAX_VALUE;
        }
        long exact = earliest + Long.MAX_VALUE;
        return exact > 0 && exact <= latest ? exact : latest - Math.min(latest / 2 - earliest / 2, 3_600_000);
    }
}
