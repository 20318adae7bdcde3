package org.eeoutbox.jpa.operations.view;

import org.eeoutbox.operations.ChannelStatus.State;

/** What a rule means for a row's state, from the gravest down. Stored events count before the nodes' reports, and those before other rows. */
enum Severity {
    NO_RELAY(State.UNSERVED, "unserved"),
    ON_HOLD(State.PAUSED, "paused"),
    READ_EXTERNALLY(State.EXTERNAL, "external"),
    STRANDED(State.LAGGING, "unserved"),
    LAGGING(State.LAGGING, "lagging"),
    DEGRADED(State.DEGRADED, "degraded"),
    REPORTED_UNSERVED(State.UNSERVED, "unserved"),
    REPORTED_DEGRADED(State.DEGRADED, "degraded"),
    REPORTED_LAGGING(State.LAGGING, "lagging"),
    CHANNEL_LAGGING(State.LAGGING, "lagging"),
    CONSUMER_DEGRADED(State.OK, "degraded"),
    UNKNOWN(State.OK, "unknown"),
    OK(State.OK, "ok");

    /** The state for programs. */
    final State state;

    /** The state for people. */
    final String shown;

    Severity(State state, String shown) {
        this.state = state;
        this.shown = shown;
    }

    /** Whether the row's own events or reports need attention. */
    boolean isOwnTrouble() {
        return compareTo(CHANNEL_LAGGING) < 0 && this != READ_EXTERNALLY;
    }

    boolean isReported() {
        return this == REPORTED_UNSERVED || this == REPORTED_DEGRADED || this == REPORTED_LAGGING;
    }
}
