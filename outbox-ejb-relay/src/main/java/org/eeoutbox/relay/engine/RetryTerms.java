package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How the receivers that have failed want their event retried. Its row has one count of attempts and one due time, so the
 * lowest limit and the longest delay apply.
 *
 * @param attempts those of each receiver whose failure counts; empty if all have only asked for a later call
 * @param permanent whether one of them has said that no retry can succeed
 * @param notBefore the longest wait that one of them has asked for, or zero
 */
@NullMarked
public record RetryTerms(List<RelayConfig.Retry> attempts, boolean permanent, Duration notBefore) {

    boolean isOnlyAWait() {
        return attempts.isEmpty() && !permanent;
    }
}
