package org.eeoutbox.relay.delivery.isolation;

/** The states of a consumer on one node and for one tenant, with all transitions. Each state gives every event its first call. */
enum ConsumerState {
    /** Its events and parked copies are called on the channel's threads. */
    HEALTHY,
    /** Its copies get threads of their own, unless their calls are quick. */
    WATCHED,
    /** Its new events are also parked without a call, and are called as copies. */
    DIVERTED,
    /** Its circuit breaker is open, so failures also use no attempt, and only one retry at a time is tried. */
    OPEN;

    enum Signal {
        /** First calls hang, or fail slowly. */
        SLOWDOWN,
        /** Retries do, which says nothing about new events. */
        RETRY_SLOWDOWN,
        /** More than a few aggregates have failed, with no success in between. */
        OUTAGE,
        /** A call has succeeded, and a repeated diversion has lasted for its minimum time. */
        RECOVERY,
        /** It has had no failure and no parked copy for ten minutes. */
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
