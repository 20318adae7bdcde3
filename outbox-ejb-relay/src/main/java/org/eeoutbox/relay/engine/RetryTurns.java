package org.eeoutbox.relay.engine;

import org.eeoutbox.spi.OutboxStore.Claimed;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses between the retries and the first attempts of one worker's claims. They alternate, unless the last retry has failed:
 * healthy events could then be delivered no faster than retries fail. Not thread-safe.
 */
@NullMarked
final class RetryTurns {

    /** How many first attempts may pass a retry, so that a backlog does not starve it. */
    private static final int MAX_PASSING = 20;

    private boolean lastRetryFailed;
    private int passed;

    boolean isRetryNext() {
        return passed >= (lastRetryFailed ? MAX_PASSING : 1);
    }

    void taken(Claimed event) {
        passed = event.isRetry() ? 0 : Math.min(MAX_PASSING, passed + 1);
    }

    void ended(Claimed event, boolean failed) {
        if (event.isRetry()) {
            lastRetryFailed = failed;
        }
    }
}
