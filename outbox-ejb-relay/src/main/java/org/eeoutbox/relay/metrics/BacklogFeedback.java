package org.eeoutbox.relay.metrics;

import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.eeoutbox.relay.engine.AdaptiveThrottle;
import org.eeoutbox.spi.Backlog.Standing;
import org.jspecify.annotations.NullMarked;

/**
 * Refreshes the view of the cluster's backlog, and reports it to the throttle while that has a limit. The tables are read in
 * the background, so that a slow reading delays no poll. Thread-safe.
 */
@NullMarked
public final class BacklogFeedback {

    private final BacklogView view;
    private final AdaptiveThrottle throttle;
    private final Set<String> channels;
    private final Predicate<String> unavailable;
    private final Executor background;
    private final AtomicBoolean reading = new AtomicBoolean();

    /** The executor runs the readings. */
    public BacklogFeedback(
            BacklogView view,
            AdaptiveThrottle throttle,
            Set<String> channels,
            Predicate<String> unavailable,
            Executor background) {
        this.view = view;
        this.throttle = throttle;
        this.channels = channels;
        this.unavailable = unavailable;
        this.background = background;
    }

    /** Called with each heartbeat. The view runs its query only while something reads it. */
    public void refresh() {
        if (throttle.limit() > 0) {
            channels.forEach(view::of);
        }
        if (!reading.get() && view.isDue() && reading.compareAndSet(false, true)) {
            try {
                background.execute(this::read);
            } catch (RuntimeException e) {
                reading.set(false); // A stopping server creates no threads.
            }
        }
    }

    private void read() {
        try {
            if (view.look() && throttle.limit() > 0) {
                throttle.backlogIs(drainable());
            }
        } finally {
            reading.set(false);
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
