package org.eeoutbox.relay.delivery.presence;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.NodeDescription;

/**
 * Finds the consumers that may belong to a second application, although no source says so. They have to keep their copies while they
 * are down, whereas a consumer that a release removes gets no more. Not thread-safe.
 *
 * <p>A release that adds or removes consumers makes the nodes differ in one direction, and only for a short time. Any other
 * difference counts as evidence. If that is wrong, copies are stored until an operator forgets the consumer.
 */
final class IndependentConsumers {

    private static final Duration LONGEST_RELEASE = Duration.ofHours(1);

    private record Candidate(DescribedConsumer consumer, long dueAt) {}

    private final Map<DescribedConsumer.Source, List<DescribedConsumer>> own;

    /** By their own channels. */
    private Map<String, Candidate> candidates = Map.of();

    /** {@code own} has this node's consumers of the channels on which it parks copies for others. */
    IndependentConsumers(Map<DescribedConsumer.Source, List<DescribedConsumer>> own) {
        this.own = own;
    }

    /** Takes all running nodes that may be releases of this application. */
    void compareWith(List<NodeDescription> running, long now) {
        Map<String, Candidate> found = new HashMap<>();
        own.forEach((source, here) -> {
            for (NodeDescription node : running) {
                List<DescribedConsumer> there = node.competingFor(source);
                if (ChannelNodes.shareCopies(there)) {
                    addDifference(here, there, now, found);
                }
            }
        });
        candidates = found;
    }

    private void addDifference(
            List<DescribedConsumer> here, List<DescribedConsumer> there, long now, Map<String, Candidate> found) {
        List<DescribedConsumer> onlyHere = ChannelNodes.onlyIn(here, there);
        List<DescribedConsumer> onlyThere = ChannelNodes.onlyIn(there, here);
        long dueAt = onlyHere.isEmpty() || onlyThere.isEmpty() ? now + LONGEST_RELEASE.toNanos() : now;
        List<DescribedConsumer> different = new ArrayList<>(onlyHere);
        different.addAll(onlyThere);
        for (DescribedConsumer each : different) {
            Candidate known = found.getOrDefault(each.ownChannel(), candidates.get(each.ownChannel()));
            found.put(
                    each.ownChannel(), known != null && known.dueAt() - dueAt < 0 ? known : new Candidate(each, dueAt));
        }
    }

    /** Returns those for which the evidence suffices by now, apart from the given own channels. */
    List<DescribedConsumer> besides(Set<String> kept, long now) {
        return candidates.values().stream()
                .filter(each -> now - each.dueAt() >= 0)
                .map(Candidate::consumer)
                .filter(each -> !kept.contains(each.ownChannel()))
                .toList();
    }
}
