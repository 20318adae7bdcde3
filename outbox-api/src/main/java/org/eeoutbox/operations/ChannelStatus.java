package org.eeoutbox.operations;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * One channel, as its events and the nodes' reports show it. Neither records whether a relay can reach its broker.
 *
 * @param name the channel
 * @param state the first state that applies
 * @param reason the most urgent cause and the next step, in English; not for parsing
 * @param pending events that are ready to publish
 * @param waiting events that wait for a retry, a time or another event, or have waited and are due
 * @param quarantined quarantined events
 * @param blocked blocked aggregates
 * @param oldest of the pending and the due events that are next in their shards, the one that has been ready for
 *     longest; empty if there is none. One that waits at its consumer's request counts as ready since it occurred
 * @param lag the time since {@code oldest} occurred, or became due if it had to wait; zero if there is none
 */
@NullMarked
public record ChannelStatus(
        String name,
        State state,
        String reason,
        Count pending,
        Count waiting,
        Count quarantined,
        Count blocked,
        Optional<EventInfo> oldest,
        Duration lag) {

    /** A channel's state, in order of precedence. Later releases may add states. */
    public enum State {
        /** It has events, but no relay has registered it; or it is the own channel of a consumer that no node runs any more. */
        UNSERVED,
        /** It was paused, by an operator or because an external reader may have missed events. */
        PAUSED,
        /** An external reader publishes it, so pending events may have been published already. */
        EXTERNAL,
        /**
         * An event that is pending, or waits at its consumer's request or for its circuit breaker, is over a minute old, or another is
         * overdue by as much. A consumer's own channel that would be {@link #OK} also has this state while the channel that it consumes
         * has an event of that age, or while it is that far behind its broker. Its counts and its lag are still those of its parked events.
         */
        LAGGING,
        /**
         * It has quarantined events, blocked aggregates, a call that hangs, or an event that keeps failing or cannot be delivered
         * although it uses no attempt. Or nodes publish it to different destinations, or a consumer gets nothing from its broker.
         */
        DEGRADED,
        /** None of the above. */
        OK
    }
}
