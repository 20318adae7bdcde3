package org.eeoutbox.spi;

import org.eeoutbox.OutboxEvent;

/**
 * Says what a failed send means. A CDI bean of this type in the application is asked before the channel's
 * {@link org.eeoutbox.spi.broker.BrokerBinding}. Called on the relay's threads, by several of them at once; an
 * exception counts as {@link Trouble#UNKNOWN}.
 */
@FunctionalInterface
public interface FailureClassifier {

    /** Whose fault a failure is. */
    enum Trouble {
        /** The broker's, the network's or the configuration's. The channel pauses; no attempt is counted. */
        CHANNEL,
        /** The event's, but it may pass another time. Counts as an attempt. */
        EVENT,
        /** The event's, and no other attempt would help. It goes into quarantine at once. */
        PERMANENT,
        /**
         * Not to be told from the exception. The event's, if the channel has confirmed other events between two of its
         * failures, otherwise the channel's.
         */
        UNKNOWN,
        /**
         * That of one of the channel's several destinations, such as a missing topic. The event is postponed and blocks its
         * aggregate; no attempt is counted, and the channel does not pause.
         */
        DESTINATION
    }

    /**
     * Sorts one failure.
     *
     * @param event what was sent
     * @param cause what the channel answered; without the exceptions around it where it is known as the broker's own
     * @return whose fault it is, not null; {@link Trouble#UNKNOWN} leaves the decision to the relay
     */
    Trouble classify(OutboxEvent event, Throwable cause);
}
