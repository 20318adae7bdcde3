package org.eeoutbox.operations;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The state of all channels.
 *
 * @param at when it was read, by the database's clock
 * @param channels those that are registered or have unpublished events, and the own channels of a broker's consumers that
 *     are paused or in trouble, by name; unmodifiable
 */
@NullMarked
public record Overview(Instant at, List<ChannelStatus> channels) {

    /**
     * Copies the list.
     *
     * @param at when it was read
     * @param channels any list
     */
    public Overview {
        channels = List.copyOf(channels);
    }
}
