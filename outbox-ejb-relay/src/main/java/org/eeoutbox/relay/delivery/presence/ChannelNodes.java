package org.eeoutbox.relay.delivery.presence;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.payload.Subtypes;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.relay.consumer.ConsumerChannel;

/**
 * The consumers of the nodes with which this node divides one channel's events, and the rule for which of them are owed a
 * copy. Immutable.
 *
 * <p>A consumer that takes an event only on another node gets a copy. The one exception is a consumer that shares a method with
 * one that gets the event already, and that its node lacks: that is the same code under another name.
 */
public final class ChannelNodes {

    /** Those of a node that is alone. */
    public static final ChannelNodes NONE = new ChannelNodes(List.of(), List.of());

    /**
     * What the other nodes' consumers need of one event.
     *
     * @param toProcess those that get a copy to process
     * @param toKeepSequence those that get a copy only so that their inbox sees no gap in the aggregate's sequence
     * @param satisfied the names of all that miss nothing once the copies are parked
     */
    public record Owed(
            List<DescribedConsumer> toProcess, List<DescribedConsumer> toKeepSequence, Set<String> satisfied) {

        static final Owed NOTHING = new Owed(List.of(), List.of(), Set.of());

        public boolean isTakenBy(String consumer) {
            return has(toProcess, consumer);
        }

        public boolean hasCopies() {
            return !toProcess.isEmpty() || !toKeepSequence.isEmpty();
        }
    }

    /**
     * The consumers of some other nodes.
     *
     * @param independent whether they are known to be no mere release of this node's application
     */
    record Release(List<DescribedConsumer> consumers, boolean independent) {}

    private final List<DescribedConsumer> own;
    private final List<Release> releases;
    private final boolean differ;

    /** {@code releases} has the consumers of each other node, the newest node first. */
    ChannelNodes(List<DescribedConsumer> own, List<Release> releases) {
        this.own = own;
        this.releases = releases;
        this.differ = releases.stream()
                .map(Release::consumers)
                .anyMatch(other -> !coversAll(own, other) || !coversAll(other, own));
    }

    private static boolean coversAll(List<DescribedConsumer> node, List<DescribedConsumer> consumers) {
        return consumers.stream().allMatch(wanted -> node.stream().anyMatch(each -> each.covers(wanted)));
    }

    /** Whether another node has other consumers or types, as during a release. */
    public boolean differ() {
        return differ;
    }

    /** This node's consumers for which the other nodes park copies that only this node can deliver. */
    List<DescribedConsumer> onlyHere() {
        return own.stream()
                .filter(each -> differ
                        && releases.stream()
                                .map(Release::consumers)
                                .noneMatch(other -> coversAll(other, List.of(each))))
                .toList();
    }

    /** The names of the consumers that no release of this application replaces. */
    Stream<String> independent() {
        return releases.stream()
                .filter(Release::independent)
                .flatMap(each -> each.consumers().stream())
                .map(DescribedConsumer::name);
    }

    /** Whether a consumer takes an event on another node, and not on this one. */
    public boolean takesOnlyElsewhere(String consumer, ConsumerChannel channel, Envelope event) {
        String type = typeOf(event, channel);
        List<String> subtypes = Subtypes.of(event.metadata());
        return !has(taking(own, type, subtypes), consumer)
                && releases.stream()
                        .map(Release::consumers)
                        .anyMatch(other -> has(taking(other, type, subtypes), consumer));
    }

    /** Decides which copies of an event this node has to park. Outside a release, it does not look at the event. */
    public Owed owed(ConsumerChannel channel, Envelope event) {
        return differ ? owed(typeOf(event, channel), Subtypes.of(event.metadata())) : Owed.NOTHING;
    }

    /** Decides for an event with this type, which may be empty, and these names of its classes. */
    public Owed owed(String type, List<String> subtypes) {
        List<DescribedConsumer> served = new ArrayList<>(taking(own, type, subtypes));
        List<DescribedConsumer> toProcess = new ArrayList<>();
        Map<String, DescribedConsumer> uninterested = new TreeMap<>();
        releases.forEach(other -> other.consumers().forEach(each -> uninterested.putIfAbsent(each.name(), each)));
        Set<String> satisfied = new HashSet<>(uninterested.keySet());
        served.forEach(each -> satisfied.add(each.name()));
        for (Release other : releases) {
            List<DescribedConsumer> interested = taking(other.consumers(), type, subtypes);
            interested.forEach(each -> uninterested.remove(each.name()));
            List<DescribedConsumer> added = DescribedConsumer.onlyIn(interested, served);
            served.addAll(added);
            toProcess.addAll(added);
        }
        List<DescribedConsumer> toKeepSequence = uninterested.values().stream()
                .filter(each -> !has(own, each.name()) && checksSequences(each))
                .toList();
        return new Owed(toProcess, toKeepSequence, satisfied);
    }

    /** The relay keeps a local channel's order, so only a broker's consumer looks for gaps. */
    private static boolean checksSequences(DescribedConsumer consumer) {
        return consumer.inbox().idempotent() && !consumer.source().group().equals(DescribedConsumer.Source.LOCAL);
    }

    private static List<DescribedConsumer> taking(List<DescribedConsumer> node, String type, List<String> subtypes) {
        return node.stream().filter(each -> each.takes(type, subtypes)).toList();
    }

    private static boolean has(List<DescribedConsumer> consumers, String name) {
        return consumers.stream().anyMatch(each -> each.name().equals(name));
    }

    private static String typeOf(Envelope event, ConsumerChannel channel) {
        try {
            return channel.typeOf(event);
        } catch (RuntimeException unreadable) {
            return ""; // It then reaches every consumer, and fails there with its cause.
        }
    }
}
