package org.eeoutbox.simulation.oracle;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A row of the outbox's tables.
 *
 * @param consumer whose parked copy it is; null for an original
 * @param isRequest whether it is no copy, but a request that the consumer process the event again
 * @param state {@code pending}, {@code quarantined}, {@code published}, or why it waits
 * @param errorKind empty if it has none, like the error
 */
public record Row(
        UUID id,
        String channel,
        @Nullable Consumer consumer,
        Event event,
        boolean isRequest,
        String state,
        String errorKind,
        String error) {

    /** Whether it waits for an operator. */
    public boolean isQuarantined() {
        return state.equals("quarantined");
    }

    /** Its id if it is a request to reprocess. */
    public @Nullable UUID request() {
        return isRequest ? id : null;
    }

    @Override
    public String toString() {
        return (event + " on " + channel + ", row " + id.toString().substring(32) + ", " + state + " " + errorKind + " "
                        + error.substring(0, Math.min(error.length(), 200)))
                .strip();
    }
}
