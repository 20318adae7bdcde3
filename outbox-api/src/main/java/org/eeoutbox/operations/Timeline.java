package org.eeoutbox.operations;

import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * One page of an aggregate's events.
 *
 * @param events newest first. A replayed event appears once for each publication, and once more while its replay waits
 * @param block what blocks the aggregate, or was skipped last; empty if nothing
 * @param blocker the event that blocks the aggregate, even if it is on another page; empty if none does
 */
@NullMarked
public record Timeline(Page<EventInfo> events, Optional<EventDetails.Block> block, Optional<EventInfo> blocker) {

    /**
     * Finds the event that another one waits for.
     *
     * @param event an event of this timeline
     * @return the blocking event's id; empty if {@code event} is not blocked
     */
    public Optional<UUID> blockedBy(EventInfo event) {
        boolean queued = event.state() == EventState.PENDING
                || event.waiting()
                        .filter(waiting -> waiting.reason().equals("blocked"))
                        .isPresent();
        return block.filter(found -> queued && found.held() && event.sequence().orElse(0) > found.sequence())
                .map(EventDetails.Block::eventId);
    }
}
