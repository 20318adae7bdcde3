package org.eeoutbox.jpa.store.presence;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;

/**
 * Two nodes that count as one application, although they have had different consumers on a channel for longer than a release takes.
 * They may be a canary and its predecessor, or two applications of which one lacks its own source. Only the user can tell.
 */
public record MixedConsumers(String channel, String node, String otherNode) {

    private static final Duration LONGEST_RELEASE = Duration.ofHours(1);

    private record Reader(String name, NodeDescription node, Set<String> consumers) {}

    /** Finds at most one pair for each channel and consumer group. */
    static List<MixedConsumers> among(
            List<ReportedNode> running, Map<UUID, NodeDirectory.Entry> descriptions, Instant now) {
        Map<DescribedConsumer.Source, List<Reader>> readers = new LinkedHashMap<>();
        for (ReportedNode node : running) {
            NodeDirectory.Entry entry = descriptions.get(node.report().id());
            if (entry != null && !entry.describedAt().plus(LONGEST_RELEASE).isAfter(now)) {
                namesBySource(entry.node())
                        .forEach((source, names) -> readers.computeIfAbsent(source, any -> new ArrayList<>())
                                .add(new Reader(node.report().name(), entry.node(), names)));
            }
        }
        List<MixedConsumers> found = new ArrayList<>();
        readers.forEach((source, all) -> firstPair(source.channel(), all).ifPresent(found::add));
        found.sort(Comparator.comparing(MixedConsumers::channel));
        return found;
    }

    /** Leaves out the channels on which the node parks nothing for others, since a source would change nothing there. */
    private static Map<DescribedConsumer.Source, Set<String>> namesBySource(NodeDescription node) {
        Map<DescribedConsumer.Source, Set<String>> names = new HashMap<>();
        for (DescribedConsumer each : node.consumers()) {
            if (each.source().sharesCopies()) {
                names.computeIfAbsent(each.source(), any -> new HashSet<>()).add(each.name());
            }
        }
        return names;
    }

    private static Optional<MixedConsumers> firstPair(String channel, List<Reader> readers) {
        for (Reader one : readers) {
            for (Reader other : readers) {
                if (!one.consumers().equals(other.consumers()) && !one.node().isOtherApplicationThan(other.node())) {
                    return Optional.of(new MixedConsumers(channel, one.name(), other.name()));
                }
            }
        }
        return Optional.empty();
    }

    /** The notice for the status and the log. */
    public String text() {
        return "The nodes " + node + " and " + otherNode + " have had different consumers on the channel '" + channel
                + "' for over an hour. If they are two applications, their consumers can miss events: give each its own"
                + " outbox.source, in a release that changes no consumer. If one is a canary, there is nothing to do.";
    }
}
