package org.eeoutbox.relay.delivery.call;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.route.Affinity;
import org.eeoutbox.relay.delivery.rules.Action;
import org.eeoutbox.relay.delivery.schedule.Watch;

/** One event on its way to its consumers. Its runs follow each other, apart from abandoned ones, which change nothing. */
@FunctionalInterface
public interface Delivery {

    /** Stands for the consumer in a result that concerns the event as a whole, such as an unreadable message. */
    String NO_CONSUMER = "";

    /**
     * Gives a turn to each consumer that has yet to process the event or to have it parked.
     *
     * @param leftOut consumers whose turn has not come; the result says nothing about them
     * @return what follows for each consumer that has had its turn and is not done; empty if all are
     */
    Map<String, Action> run(Watch watch, Set<String> leftOut);

    default Affinity affinity() {
        return Affinity.NONE;
    }

    /** What a batch can take over; empty if the event cannot be part of one. */
    default Optional<Outstanding> outstanding() {
        return Optional.empty();
    }

    /** Makes the next run report this failure instead of calling that consumer. Must not block. */
    default void timedOut(Call call, Throwable cause) {}

    /** Gives the event up, so that the order checks of the consumers that have failed do not wait for it. */
    default void skip() {}
}
