package org.eeoutbox.relay.delivery.isolation;

/** The states of a consumer on one node and for one tenant, with all transitions. Each state gives every event its first call. */
enum ConsumerState {
    /** The consumer's events and parked copies are delivered on the channel's threads. */
    HEALTHY,
    /** The consumer was recently slow or failing. Its parked copies get dedicated threads, unless their calls are quick. */
    WATCHED,
    /** The consumer's new events are parked without a call, and the copies are delivered on dedicated threads. */
    DIVERTED,
    /** The circuit breaker is open: new events are parked, failures use no attempt, and only an occasional retry is tried. */
    OPEN;

    enum Signal {
        /** First calls hang, or fail slowly. */
        SLOWDOWN,
        /** Retries hang or fail slowly, which says nothing about new events. */
        RETRY_SLOWDOWN,
        /** More than a few aggregates have failed, with no success in between. */
        OUTAGE,
        /** A call has succeeded, and a repeated diversion has lasted for its minimum time. */
        RECOVERY,
        /** The consumer has had no failure and no parked copy for ten minutes. */
        IDLE
    }

    ConsumerState after(Signal signal) {
        return switch (signal) {
            case SLOWDOWN -> this == OPEN ? OPEN : DIVERTED;
            case RETRY_SLOWDOWN -> this == HEALTHY ? WATCHED : this;
            case OUTAGE -> OPEN;
            case RECOVERY -> this == HEALTHY ? HEALTHY : WATCHED;
            case IDLE -> this == OPEN ? OPEN : HEALTHY;
        };
    }

    boolean parksEvents() {
        return this == DIVERTED || this == OPEN;
    }
}
