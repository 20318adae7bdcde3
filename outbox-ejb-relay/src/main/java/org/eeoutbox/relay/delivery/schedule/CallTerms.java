package org.eeoutbox.relay.delivery.schedule;

import org.jspecify.annotations.Nullable;

/** What a scheduler needs to know about a call, besides its consumer. The methods run under its lock, and must not block. */
public interface CallTerms {

    /** For a call that runs on the channel's threads, as no tenant. */
    CallTerms ORDINARY = new CallTerms() {};

    default @Nullable String tenant() {
        return null;
    }

    /** Whether it would hold a connection of the default store, rather than one of a listed store. */
    default boolean usesDefaultPool() {
        return true;
    }

    /** Whether it is expected to be slow, and so to leave the channel's threads long before {@code slow-after}. */
    default boolean isSuspect() {
        return false;
    }

    /** Whether the consumer's last call has failed slowly, so that more calls at once would only fail too. */
    default boolean followsSlowFailure() {
        return false;
    }

    /** Whether it leaves the channel's threads after it has run for so long. Asked when it begins, and then ten times a second. */
    default boolean runsApart(long elapsedNanos) {
        return false;
    }

    /** Whether its job now goes on without it, on another thread. The call is not interrupted, and may still commit. */
    default boolean isLeftBehind() {
        return false;
    }
}
