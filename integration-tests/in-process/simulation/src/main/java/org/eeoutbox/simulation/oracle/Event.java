package org.eeoutbox.simulation.oracle;

import java.util.List;

/**
 * One message of a producer. Its redeliveries and the producer's duplicates are the same event.
 *
 * @param name unique in a history, and the payload
 * @param id the CloudEvents id, which another producer's different events may share
 * @param aggregate unique in a history, also among tenants
 * @param tenant empty in an application without tenants
 * @param sequence the outbox's, or 0
 */
public record Event(
        String name, String id, String aggregate, String tenant, String type, Origin origin, long sequence) {

    /** The type that most consumers take. */
    public static final String PLACED = "placed";

    /** The type that some deployments do not know. */
    public static final String REFUNDED = "refunded";

    /** Who has produced an event, and how. */
    public enum Origin {
        ORDERED,
        UNORDERED,
        SCHEDULED,
        /** Another producer's event, whose key is its aggregate. */
        FOREIGN
    }

    boolean isOrderedWith(Event other) {
        return aggregate.equals(other.aggregate)
                && origin == other.origin
                && List.of(Origin.ORDERED, Origin.FOREIGN).contains(origin);
    }

    @Override
    public String toString() {
        return name;
    }
}
