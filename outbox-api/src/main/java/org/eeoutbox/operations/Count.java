package org.eeoutbox.operations;

import org.jspecify.annotations.NullMarked;

/**
 * A count that stops early, to stay cheap on large tables.
 *
 * @param value the number counted
 * @param capped whether counting stopped, so that {@code value} is a lower bound
 */
@NullMarked
public record Count(long value, boolean capped) {

    /**
     * Formats the count for display.
     *
     * @return such as {@code 12} or {@code 10000+}
     */
    @Override
    public String toString() {
        return value + (capped ? "+" : "");
    }
}
