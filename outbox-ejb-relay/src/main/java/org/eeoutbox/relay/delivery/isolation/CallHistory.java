package org.eeoutbox.relay.delivery.isolation;

import org.jspecify.annotations.Nullable;

/** What a node remembers of one consumer's recent calls for one tenant. Guarded by its {@link ConsumerIsolation}. */
final class CallHistory {

    final Diversion diversion = new Diversion();
    final OutageBreaker breaker = new OutageBreaker();

    /** When it has last been of use. */
    long touchedAt;

    /** How long a call may take before it diverts the consumer, if its last calls were slow and have succeeded; otherwise zero. */
    long toleratedNanos;

    /** Whether events have been diverted and no parked copy has been offered since, and from when. */
    boolean awaitsCopy;

    long awaitsCopySince;

    /** When a call first found no room; null if a quick one has succeeded since. */
    @Nullable
    Long withoutRoomSince;

    // An end is logged only if its beginning was.
    boolean loggedAsDiverted;
    boolean loggedAsOpen;

    CallHistory(long now) {
        touchedAt = now;
    }
}
