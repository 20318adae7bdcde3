package org.eeoutbox.relay.delivery;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What is left of an event's delivery, as a batch sees it.
 *
 * @param consumers those that have yet to get the event; a batch removes its own after the commit
 * @param row null for a broker's message
 * @param store that of the row
 */
record Outstanding(
        Routes.Owned owned,
        Set<String> consumers,
        @Nullable LocalRow row,
        @Nullable Tables store) {

    boolean isDone() {
        return consumers.isEmpty();
    }
}
