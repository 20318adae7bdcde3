package org.eeoutbox.jpa.store.presence;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.report.ConsumerReport.PartitionShare;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.jpa.store.presence.NodeReports.OnNode;

/** Which nodes divide a channel's events between them, and whether they hold all of its partitions. Immutable. */
final class ReaderGroups {

    /** Kafka moves a dead node's partitions after 45 seconds by default, and their new owners then have to report them. */
    private static final Duration HANDOVER = Duration.ofMinutes(2);

    private record Reader(UUID node, String channel) {
        static Reader of(OnNode report) {
            return new Reader(report.node().report().id(), report.consumer().channel());
        }
    }

    private final Instant now;
    private final Map<Reader, String> groups = new HashMap<>();
    private final Map<UUID, NodeDescription> described = new HashMap<>();

    /** By group. A node's consumers of one channel share their partitions, so one report stands for them all. */
    private final Map<String, Map<Reader, OnNode>> members = new HashMap<>();

    /** The channels that a node without a description reads. */
    private final Set<String> undescribed = new HashSet<>();

    ReaderGroups(Instant now, Collection<NodeDirectory.Entry> descriptions, List<OnNode> reports) {
        this.now = now;
        for (NodeDirectory.Entry entry : descriptions) {
            described.put(entry.node().id(), entry.node());
            for (DescribedConsumer each : entry.node().consumers()) {
                groups.put(
                        new Reader(entry.node().id(), each.source().channel()),
                        each.source().group());
            }
        }
        for (OnNode report : reports.stream().filter(this::mayHoldPartitions).toList()) {
            String group = groups.get(Reader.of(report));
            if (group == null) {
                undescribed.add(report.consumer().channel());
            } else {
                members.computeIfAbsent(group, name -> new HashMap<>()).put(Reader.of(report), report);
            }
        }
    }

    private boolean mayHoldPartitions(OnNode report) {
        Reception reception = report.consumer().intake().reception();
        return reception != Reception.LOCAL
                && reception != Reception.DISABLED
                && report.node().seenAt().isAfter(now.minus(HANDOVER));
    }

    /** Whether two described nodes read a channel in the same group. */
    private boolean compete(UUID one, UUID other, String channel) {
        String group = groups.get(new Reader(one, channel));
        return group != null && group.equals(groups.get(new Reader(other, channel)));
    }

    /** Given one consumer's reports, returns the partitions that no node holds. Empty unless every node's share is known. */
    Optional<PartitionShare> foreignPartitions(List<OnNode> consumer) {
        List<Reader> readers = consumer.stream()
                .filter(this::mayHoldPartitions)
                .map(Reader::of)
                .toList();
        if (readers.isEmpty()) {
            return Optional.empty();
        }
        Reader first = readers.get(0);
        // A release that changes the channel's topics seems to have another group, but shares the common topics.
        if (undescribed.contains(first.channel())
                || !readers.stream().allMatch(each -> compete(first.node(), each.node(), first.channel()))) {
            return Optional.empty();
        }
        int held = 0;
        int total = Integer.MAX_VALUE;
        for (OnNode member : requireNonNull(members.get(groups.get(first))).values()) {
            Reader other = Reader.of(member);
            // Another application parks no copies for this consumer if it has another name for the channel.
            if (!other.channel().equals(first.channel())
                    && !requireNonNull(described.get(other.node()))
                            .hasNameOf(requireNonNull(described.get(first.node())))) {
                continue;
            }
            PartitionShare share = member.consumer().intake().partitions();
            if (share == null || !member.node().isRunning(now)) {
                return Optional.empty();
            }
            held += share.held();
            total = Math.min(total, share.total());
        }
        return held < total ? Optional.of(new PartitionShare(total - held, total)) : Optional.empty();
    }
}
