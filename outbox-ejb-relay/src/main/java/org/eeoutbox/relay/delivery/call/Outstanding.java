package org.eeoutbox.relay.delivery.call;

import java.util.Set;
import java.util.function.Function;
import org.eeoutbox.relay.consumer.Attempt;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.Tables;
import org.jspecify.annotations.Nullable;

/**
 * What is left of an event's delivery, as a batch sees it.
 *
 * @param consumers those that have yet to get the event; a batch removes its own after the commit
 * @param row null for a broker's message
 * @param attempt what each consumer would be told in a single call
 */
public record Outstanding(
        Routes.Owned owned, Set<String> consumers, @Nullable LocalRow row, Function<String, Attempt> attempt) {

    public boolean isDone() {
        return consumers.isEmpty();
    }

    /** The store of its row; null for a broker's message. */
    public @Nullable Tables store() {
        return row == null ? null : row.store();
    }
}
