package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to the events of one shard that only another deployment knows. They stay where they are, since
 * that deployment polls too. If it does not come, they are postponed, so that they cannot fill every claim.
 */
@NullMarked
final class UnknownEvents {

    private static final long GRACE_NANOS = 3_000_000_000L;
    private static final Duration MIN_DELAY = Duration.ofSeconds(10);
    private static final Duration MAX_DELAY = Duration.ofMinutes(5);

    /** Limits the rows that are postponed again and again to about 100 a second. */
    private static final long MILLIS_PER_EVENT = 10;

    private @Nullable UUID first;
    private long firstSeenAt;

    /** The events that consecutive full claims have postponed. */
    private long postponed;

    /**
     * Returns for how long to postpone a claim's unknown events; empty to leave them.
     *
     * @param heads the first unknown event of each chain
     * @param more whether the claim has left rows unread
     */
    Optional<Duration> delay(List<Claimed> heads, boolean more, long now) {
        UUID seen = heads.isEmpty() ? null : heads.get(0).event().id();
        if (seen == null || (postponed == 0 && !seen.equals(first))) {
            first = seen;
            firstSeenAt = now;
            postponed = 0;
            return Optional.empty();
        }
        if (postponed == 0 && now - firstSeenAt < GRACE_NANOS) {
            return Optional.empty();
        }
        Duration delay = MIN_DELAY.plusMillis(postponed * MILLIS_PER_EVENT);
        postponed = more ? postponed + heads.size() : 0;
        first = null;
        return Optional.of(delay.compareTo(MAX_DELAY) < 0 ? delay : MAX_DELAY);
    }
}
