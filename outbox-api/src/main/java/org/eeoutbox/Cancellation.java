package org.eeoutbox;

import org.jspecify.annotations.NullMarked;

/**
 * The result of a call to {@link OutboxSchedule}. It holds if the caller's transaction commits.
 *
 * @param count how many events were cancelled; none of them is ever published
 */
@NullMarked
public record Cancellation(int count) {

    /**
     * Whether an event was cancelled. If an aggregate has several scheduled events of one type, compare {@link #count()}.
     *
     * @return {@code false} if a relay has already taken the event, if it was cancelled before, or if there never was one
     */
    public boolean inTime() {
        return count > 0;
    }
}
