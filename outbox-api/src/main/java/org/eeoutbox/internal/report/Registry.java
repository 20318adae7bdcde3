package org.eeoutbox.internal.report;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eeoutbox.internal.report.DescribedConsumer.TakenType;

/**
 * Which consumers exist, whether each is running, down or removed, and what follows from that. Delivery, the gauges, the status and
 * the commands all ask it. It is one immutable reading of the tables, and has no clock. A consumer is named by its parking channel,
 * such as {@code orders@billing}.
 */
public final class Registry {

    /** Has no nodes. */
    public static final Registry EMPTY = new Registry(List.of(), Set.of(), Set.of());

    private static final Duration LONGEST_RELEASE = Duration.ofHours(1);

    /** What has become of a consumer. */
    public enum Presence {
        /** A running node has it. */
        RUNNING,
        /** Its nodes have stopped, and it is expected back. */
        DOWN,
        /** A release has removed it, an operator has forgotten it, or no node has reported it. */
        REMOVED
    }

    /**
     * Two consumers that must not run side by side.
     *
     * @param node the one that has {@code own}
     * @param own one of its consumers
     * @param otherNode a running node
     * @param other the consumer there, which has the same name if it belongs to another application
     */
    public record Clash(
            NodeDescription node, DescribedConsumer own, NodeDescription otherNode, DescribedConsumer other) {}

    /** The newest first. */
    private final List<RegisteredNode> nodes;

    private final Set<String> subscribed;
    private final Set<String> kept;
    private final Map<String, List<RegisteredNode>> runningByConsumer = new HashMap<>();
    private final Map<String, RegisteredNode> lastOfDown = new TreeMap<>();

    /**
     * Judges each consumer.
     *
     * @param nodes those that run, and those that the tables remember
     * @param subscribed the consumers that have ever started
     * @param kept the consumers that only an operator or a rename removes
     */
    public Registry(Collection<RegisteredNode> nodes, Set<String> subscribed, Set<String> kept) {
        this.nodes = nodes.stream()
                .sorted(Comparator.comparing(RegisteredNode::describedAt).reversed())
                .toList();
        this.subscribed = subscribed;
        this.kept = kept;
        for (RegisteredNode node : this.nodes) {
            if (node.running()) {
                node.consumers()
                        .forEach(name -> runningByConsumer
                                .computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(node));
            }
            node.reported().forEach(name -> lastOfDown.merge(name, node, RegisteredNode::lastSeen));
        }
        lastOfDown.keySet().removeAll(runningByConsumer.keySet());
        lastOfDown.entrySet().removeIf(last -> wasRemoved(last.getKey(), last.getValue()));
    }

    /**
     * Applies what a node's own poll has found, which is newer than the reports.
     *
     * @param running the nodes that run, in place of those that this reading shows
     * @param keptNow likewise
     * @return another registry
     */
    public Registry with(Collection<NodeDirectory.Entry> running, Set<String> keptNow) {
        Map<UUID, RegisteredNode> all = new HashMap<>();
        nodes.forEach(node -> all.put(node.id(), node.stopped()));
        running.forEach(entry -> all.compute(
                entry.node().id(),
                (_, known) -> new RegisteredNode(
                        entry,
                        known == null ? null : known.report(),
                        known == null ? Instant.EPOCH : known.seenAt(),
                        true)));
        return new Registry(all.values(), subscribed, keptNow);
    }

    /**
     * {@return what has become of a consumer}
     *
     * @param consumer any
     */
    public Presence presence(String consumer) {
        if (runningByConsumer.containsKey(consumer)) {
            return Presence.RUNNING;
        }
        return lastOfDown.containsKey(consumer) ? Presence.DOWN : Presence.REMOVED;
    }

    /**
     * {@return whether a consumer gets copies until an operator forgets it}
     *
     * @param consumer any
     */
    public boolean isKept(String consumer) {
        return kept.contains(consumer);
    }

    /** Whether another release of the consumer's application has outlived the consumer's last node. */
    private boolean wasRemoved(String consumer, RegisteredNode last) {
        return nodes.stream()
                .filter(node -> node.running() || node.seenAt().isAfter(last.seenAt()))
                .anyMatch(node -> isKept(consumer) ? node.renames(last, consumer) : node.replaces(last, consumer));
    }

    /**
     * Finds the consumers for which a node parks copies, if it lacks them. A consumer that is down is still owed its events if it is
     * known to be no part of a release of that node's application.
     *
     * @param own the node that parks
     * @return the other running nodes, the newest first, and then the last node of each such consumer, without its other consumers
     */
    public List<NodeDescription> owed(NodeDescription own) {
        List<NodeDescription> owed = new ArrayList<>(runningBeside(own).toList());
        lastOfDown.forEach((consumer, last) -> last.description()
                .filter(node -> node.isOtherApplicationThan(own) || isKept(consumer))
                .ifPresent(node -> owed.add(node.with(each -> each.ownChannel().equals(consumer)))));
        return owed;
    }

    /**
     * {@return whether a running consumer has a method for some version of an event}
     *
     * @param channel as {@code @Incoming} names it
     * @param takes tests one of that channel's consumers
     */
    public boolean isServed(String channel, Predicate<DescribedConsumer> takes) {
        return running()
                .flatMap(node -> node.consumers().stream())
                .anyMatch(each -> each.source().channel().equals(channel) && takes.test(each));
    }

    /**
     * Finds the consumers that may belong to a second application, although no source says so. A release that adds or removes
     * consumers makes the nodes differ in one direction, and only for a short time. Any other difference counts as evidence. If that is
     * wrong, copies are stored until an operator forgets the consumer.
     *
     * @param own a running node
     * @return the consumers of either side that are not kept yet, each with how long the difference must last before it is
     */
    public Map<DescribedConsumer, Duration> toKeep(NodeDescription own) {
        Map<DescribedConsumer, Duration> found = new HashMap<>();
        for (NodeDescription other : runningBeside(own)
                .filter(node -> !node.isOtherApplicationThan(own))
                .toList()) {
            own.sharingCopies().forEach((source, here) -> {
                List<DescribedConsumer> there = other.sharingCopiesWith(source);
                List<DescribedConsumer> onlyHere = DescribedConsumer.onlyIn(here, there);
                List<DescribedConsumer> onlyThere = DescribedConsumer.onlyIn(there, here);
                Duration wait = onlyHere.isEmpty() || onlyThere.isEmpty() ? LONGEST_RELEASE : Duration.ZERO;
                Stream.concat(onlyHere.stream(), onlyThere.stream())
                        .filter(each -> !there.isEmpty() && !isKept(each.ownChannel()))
                        .forEach(each -> found.merge(each, wait, (one, two) -> one.isZero() ? one : two));
            });
        }
        return found;
    }

    /**
     * Finds the reasons to refuse a start. Only a consumer's first start has any, so a restart and a rollback have none.
     *
     * @param starting a node that has not registered yet
     * @return the running consumers that a new one may rename or replace, and those of other applications that have its name
     */
    public List<Clash> clashesOf(NodeDescription starting) {
        List<Clash> clashes = new ArrayList<>();
        for (NodeDescription other : runningBeside(starting).toList()) {
            for (DescribedConsumer own : starting.consumers()) {
                Optional<DescribedConsumer> found = Optional.empty();
                if (other.isOtherApplicationThan(starting)) {
                    found = namesake(own, other).filter(_ -> !hasRun(starting, own));
                } else if (other.hasNameOf(starting) && !subscribed.contains(own.ownChannel())) {
                    found = replaced(starting, own, other);
                }
                // Without the other consumer's row, the absence of one's own row shows nothing.
                found.filter(each -> subscribed.contains(each.ownChannel()))
                        .ifPresent(each -> clashes.add(new Clash(starting, own, other, each)));
            }
        }
        return clashes;
    }

    /** A consumer of the other node that takes some of the new one's events there, and does not take them on the starting node. */
    private Optional<DescribedConsumer> replaced(
            NodeDescription starting, DescribedConsumer own, NodeDescription other) {
        List<DescribedConsumer> here = starting.sharingCopiesWith(own.source());
        List<DescribedConsumer> there = other.sharingCopiesWith(own.source());
        for (TakenType type :
                there.stream().flatMap(each -> each.types().stream()).toList()) {
            List<DescribedConsumer> ours =
                    here.stream().filter(each -> each.takesSomeOf(type)).toList();
            List<DescribedConsumer> theirs =
                    there.stream().filter(each -> each.takesSomeOf(type)).toList();
            Optional<DescribedConsumer> gone = DescribedConsumer.onlyIn(theirs, ours).stream()
                    .filter(each -> !(isKept(each.ownChannel()) && hasRunApartFrom(starting, other)))
                    .findFirst();
            if (gone.isPresent() && DescribedConsumer.onlyIn(ours, theirs).contains(own)) {
                return gone;
            }
        }
        return Optional.empty();
    }

    /** Whether a node has an established consumer that the other lacks, as a second application with the same name has. */
    private boolean hasRunApartFrom(NodeDescription starting, NodeDescription other) {
        return starting.consumers().stream()
                .map(DescribedConsumer::ownChannel)
                .anyMatch(each -> subscribed.contains(each) && other.find(each).isEmpty());
    }

    /** A consumer of the other node with the same name and some of the same events, but with other code. */
    private static Optional<DescribedConsumer> namesake(DescribedConsumer own, NodeDescription other) {
        return other.consumers().stream()
                .filter(each -> each.name().equals(own.name()) && each.source().competesWith(own.source()))
                .filter(each -> !each.sharesMethod(own) && each.types().stream().anyMatch(own::takesSomeOf))
                .findFirst();
    }

    private boolean hasRun(NodeDescription application, DescribedConsumer consumer) {
        return nodes.stream()
                .flatMap(node -> node.description().stream())
                .filter(application::hasNameOf)
                .anyMatch(node -> node.find(consumer.ownChannel()).isPresent());
    }

    /**
     * {@return two running applications with different code under a consumer's name, each of which gets only some events}
     *
     * @param consumer any
     */
    public Optional<Clash> sharedName(String consumer) {
        List<NodeDescription> having = runningByConsumer.getOrDefault(consumer, List.of()).stream()
                .flatMap(node -> node.description().stream())
                .toList();
        return having.stream()
                .flatMap(one -> having.stream()
                        .filter(one::isOtherApplicationThan)
                        .flatMap(other -> one
                                .find(consumer)
                                .flatMap(own -> namesake(own, other).map(each -> new Clash(one, own, other, each)))
                                .stream()))
                .findFirst();
    }

    private Stream<NodeDescription> running() {
        return nodes.stream().filter(RegisteredNode::running).flatMap(node -> node.description().stream());
    }

    private Stream<NodeDescription> runningBeside(NodeDescription own) {
        return running().filter(node -> !node.id().equals(own.id()));
    }
}
