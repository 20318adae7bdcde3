package org.eeoutbox.relay.delivery.schedule;

/** What a scheduler asks and reports about a running call. The methods run under its lock, and must not block. */
public interface CallTerms {

    /** For a call that stays on the channel's threads. */
    CallTerms ORDINARY = new CallTerms() {};

    /** Whether it leaves the channel's threads after it has run for so long. Asked when it begins, and then ten times a second. */
    default boolean needsDedicatedThread(long elapsedNanos) {
        return false;
    }

    /** Whether its job now goes on without it, on another thread. The call is not interrupted, and may still commit. */
    default boolean isLeftBehind() {
        return false;
    }

    /** It has ignored an interrupt, and may never return. */
    default void stuck() {}

    /** Its event has been taken from it, so its outcome says nothing about its consumer. */
    default void cancelled() {}
}
