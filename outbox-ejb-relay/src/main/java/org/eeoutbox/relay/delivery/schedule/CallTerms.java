package org.eeoutbox.relay.delivery.schedule;

/** What a scheduler asks and reports about a running call. The methods run under its lock, and must not block. */
public interface CallTerms {

    /** For a call that stays on the channel's threads. */
    CallTerms ORDINARY = new CallTerms() {};

    /** Whether the call should move from the channel's threads to a dedicated one. Asked when it begins, and then ten times a second. */
    default boolean needsDedicatedThread(long elapsedNanos) {
        return false;
    }

    /** Whether the call's job should go on without it, on another thread. The call is not interrupted, and may still commit. */
    default boolean isLeftBehind() {
        return false;
    }

    /** Reports that the call has ignored an interrupt, and may never return. */
    default void stuck() {}

    /** Reports that the call was cancelled, so its outcome says nothing about its consumer. */
    default void cancelled() {}
}
