package org.eeoutbox.internal.report;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node in the {@link Registry}. It has a description, a report or both.
 *
 * @param described null if it has no consumers, or may not store them
 * @param report null until it has written one, and some time after its end; lacks the consumers that an operator has forgotten
 * @param seenAt when it has last renewed its report; the epoch without one, so that a failed start removes no consumer
 * @param running whether it counts as running
 */
public record RegisteredNode(
        NodeDirectory.@Nullable Entry described, @Nullable NodeReport report, Instant seenAt, boolean running) {

    UUID id() {
        return described == null
                ? requireNonNull(report).id()
                : described.node().id();
    }

    Optional<NodeDescription> description() {
        return Optional.ofNullable(described).map(NodeDirectory.Entry::node);
    }

    Instant describedAt() {
        return described == null ? Instant.EPOCH : described.describedAt();
    }

    RegisteredNode stopped() {
        return new RegisteredNode(described, report, seenAt, false);
    }

    static RegisteredNode lastSeen(RegisteredNode one, RegisteredNode other) {
        return other.seenAt.isAfter(one.seenAt) ? other : one;
    }

    List<String> reported() {
        return report == null
                ? List.of()
                : report.consumers().stream().map(ConsumerReport::ownChannel).toList();
    }

    Set<String> consumers() {
        Set<String> names = new HashSet<>(reported());
        description().ifPresent(node -> node.consumers().forEach(each -> names.add(each.ownChannel())));
        return names;
    }

    /** Whether this node runs a method of another node's consumer under a new name. */
    boolean renames(RegisteredNode last, String consumer) {
        DescribedConsumer old =
                last.description().flatMap(node -> node.find(consumer)).orElse(null);
        return old != null
                && described != null
                && described.node().competingFor(old.source()).stream().anyMatch(old::sharesMethod);
    }

    /**
     * Whether this node may be of the same application as a consumer's last one, and reads that consumer's events, or has started later
     * and continues another of that node's channels. The name alone is not enough, since many applications are called ROOT.
     */
    boolean replaces(RegisteredNode last, String consumer) {
        if (described == null || last.described == null) {
            return hasTakenOver(last, consumer);
        }
        NodeDescription before = last.described.node();
        NodeDescription after = described.node();
        boolean isLaterRelease = after.hasNameOf(before) && describedAt().isAfter(last.describedAt());
        return !after.isOtherApplicationThan(before)
                && (isLaterRelease ? before.consumers().stream() : before.find(consumer).stream())
                        .anyMatch(each -> after.consumers().stream()
                                .anyMatch(own -> own.source().competesWith(each.source())));
    }

    /**
     * Decides without a description, by whether this node has the other's remaining consumers or its local channel. Publishing a
     * broker's channel is not enough, since its producer may share the tables.
     */
    private boolean hasTakenOver(RegisteredNode last, String consumer) {
        Set<String> published =
                report == null ? Set.of() : report.destinations().keySet();
        return requireNonNull(last.report).consumers().stream()
                        .anyMatch(each -> each.intake().reception() == Reception.LOCAL
                                && published.contains(each.channel())
                                && each.ownChannel().equals(consumer))
                || !Collections.disjoint(new HashSet<>(reported()), last.reported());
    }
}
