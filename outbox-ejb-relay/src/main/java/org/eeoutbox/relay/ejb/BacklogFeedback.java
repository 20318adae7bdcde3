package org.eeoutbox.relay.ejb;

import java.util.Set;
import java.util.function.Predicate;
import org.eeoutbox.relay.engine.AdaptiveThrottle;
import org.eeoutbox.relay.metrics.BacklogView;
import org.eeoutbox.spi.Backlog.Standing;
import org.jspecify.annotations.NullMarked;

/** Refreshes the view of the cluster's backlog, and reports it to the throttle while that has a limit. */
@NullMarked
record BacklogFeedback(
        BacklogView view, AdaptiveThrottle throttle, Set<String> channels, Predicate<String> unavailable) {

    /** Called with each heartbeat. The view runs its query only while something reads it. */
    void refresh() {
        boolean refreshed = view.look();
        if (throttle.limit() > 0) {
            long backlog = drainable();
            if (refreshed) {
                throttle.backlogIs(backlog);
            }
        }
    }

    private long drainable() {
        return channels.stream()
                .filter(unavailable.negate())
                .flatMap(channel -> view.of(channel).stream())
                .filter(standing -> !standing.paused())
                .mapToLong(Standing::pending)
                .sum();
    }
}
