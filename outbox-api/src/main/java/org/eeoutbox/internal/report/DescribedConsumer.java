package org.eeoutbox.internal.report;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.eeoutbox.internal.consumer.Parking;

/**
 * One consumer of a node, as the other nodes and the status know it.
 *
 * @param source where its events come from
 * @param name the consumer's name
 * @param inbox how it uses the inbox
 * @param methods the names of its methods, each with its class
 * @param types the events that it takes
 */
public record DescribedConsumer(Source source, String name, InboxUse inbox, Set<String> methods, Set<TakenType> types) {

    /** The longest name of a consumer that the tables can hold. */
    public static final int MAX_NAME = 255;

    /**
     * A channel as one node reads it.
     *
     * @param channel as {@code @Incoming} names it
     * @param group equal on the nodes that divide the channel's events between them: {@link #LOCAL}, or a hash of the
     *     broker's destination and consumer group
     * @param sharesCopies whether the node parks copies for other nodes' consumers, and delivers those for its own
     */
    public record Source(String channel, String group, boolean sharesCopies) {

        /** The group of a channel without a broker. */
        public static final String LOCAL = "local";

        /**
         * Compares two nodes' channels.
         *
         * @param other that of another node
         * @return whether an event that one of them receives does not reach the other
         */
        public boolean competesWith(Source other) {
            return channel.equals(other.channel) && group.equals(other.group);
        }
    }

    /**
     * How a consumer uses the inbox.
     *
     * @param idempotent whether it does at all
     * @param rejectsGaps whether an event waits for a missing predecessor
     */
    public record InboxUse(boolean idempotent, boolean rejectsGaps) {}

    /**
     * The events that a method's parameter selects.
     *
     * @param type empty for any type
     * @param subtype empty for any subtype
     */
    public record TakenType(String type, String subtype) {}

    /**
     * Tests an event. One without a type counts as taken, since only the consumer's own node can decide on it.
     *
     * @param type the event's type, or an empty string
     * @param subtypes the names of its class and superclasses, from its headers
     * @return whether one of the consumer's methods takes it
     */
    public boolean takes(String type, List<String> subtypes) {
        for (TakenType each : types) {
            if ((each.type.isEmpty() || each.type.equals(type))
                    && (each.subtype.isEmpty() || subtypes.contains(each.subtype))) {
                return true;
            }
        }
        return type.isEmpty();
    }

    /**
     * Compares two nodes' consumers of one channel.
     *
     * @param other that of another node
     * @return whether this is the same consumer, with at least the same types
     */
    public boolean covers(DescribedConsumer other) {
        return name.equals(other.name) && types.containsAll(other.types);
    }

    /** Recognizes a renamed consumer by its code: both have a method with the same class and name. */
    boolean sharesMethod(DescribedConsumer other) {
        return !Collections.disjoint(methods, other.methods);
    }

    /**
     * {@return whether it takes any of some events}
     *
     * @param events as a method selects them
     */
    public boolean takesSomeOf(TakenType events) {
        return types.stream()
                .anyMatch(each -> overlap(each.type, events.type) && overlap(each.subtype, events.subtype));
    }

    private static boolean overlap(String one, String other) {
        return one.isEmpty() || other.isEmpty() || one.equals(other);
    }

    /**
     * {@return the consumers that another node has under no name}
     *
     * @param node one node's consumers of a channel
     * @param other those of the other node
     */
    public static List<DescribedConsumer> onlyIn(List<DescribedConsumer> node, List<DescribedConsumer> other) {
        List<DescribedConsumer> lacking = without(other, node);
        return without(node, other).stream()
                .filter(each -> lacking.stream().noneMatch(each::sharesMethod))
                .toList();
    }

    private static List<DescribedConsumer> without(List<DescribedConsumer> all, List<DescribedConsumer> others) {
        return all.stream()
                .filter(each -> others.stream().noneMatch(other -> other.name.equals(each.name)))
                .toList();
    }

    /**
     * Names the consumer's parking channel.
     *
     * @return such as {@code orders@billing}
     */
    public String ownChannel() {
        return Parking.channel(source.channel(), name);
    }
}
