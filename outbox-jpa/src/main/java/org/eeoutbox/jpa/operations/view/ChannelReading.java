package org.eeoutbox.jpa.operations.view;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.ChannelStatus.State;

/**
 * What one channel's own rows show.
 *
 * @param status its reason lacks the notes of {@code waits}, and is empty if the state is OK
 */
record ChannelReading(ChannelStatus status, ChannelWaits waits) {

    /** Healthy traffic has a few events in flight at any time, and those are no backlog. */
    private static final Duration NOTICEABLE = Duration.ofSeconds(10);

    /** The age of the oldest event that is ready or in a slow call. An external reader may have published its channel's events. */
    Duration age() {
        return status.state() == State.EXTERNAL
                ? Duration.ZERO
                : Collections.max(List.of(status.lag(), waits.slowAge()));
    }

    boolean isBehind() {
        return age().compareTo(NOTICEABLE) >= 0;
    }

    /** Ends a sentence that begins with the channel. */
    String backlog() {
        return "is behind, with " + status.pending() + " pending and " + status.waiting()
                + " waiting events. The oldest is " + age().toSeconds() + " s old.";
    }
}
