package org.eeoutbox.testing.server.internal;

import java.util.List;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.jspecify.annotations.Nullable;

/**
 * An unpublished event, or a parked copy of one.
 *
 * @param event the id that consumers see, also for a copy
 * @param queue identifies the rows that are delivered in order; null for an unordered event
 * @param error the stored error, or empty
 */
record StoredRow(
        String event, String channel, String type, @Nullable List<String> queue, State state, String error) {

    enum State {
        DUE(
                "is due. Check that the relay runs, that the broker is available, and that no consumer is paused or hangs."),
        RUNNING("is in a consumer's call that has not returned."),
        SCHEDULED("is scheduled for later."),
        BLOCKED("is blocked by an earlier event of its aggregate."),
        RETRY("waits for a retry."),
        QUARANTINED("is quarantined.");

        private final String text;

        State(String text) {
            this.text = text;
        }
    }

    boolean hasFailed() {
        return state == State.RETRY || state == State.QUARANTINED;
    }

    String describe() {
        String where = ParkingChannel.parse(channel)
                .map(parked ->
                        ", parked for the consumer '" + parked.consumer() + "' of channel '" + parked.channel() + "', ")
                .orElse(" on channel '" + channel + "' ");
        return "Event " + event + " of type '" + type + "'" + where + state.text
                + (hasFailed() && !error.isEmpty() ? " Error: " + error : "");
    }
}
