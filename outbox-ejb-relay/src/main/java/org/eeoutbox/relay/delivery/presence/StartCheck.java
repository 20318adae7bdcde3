package org.eeoutbox.relay.delivery.presence;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.Registry.Clash;
import org.eeoutbox.relay.consumer.ConsumerLog;

/**
 * Refuses a node whose new consumer {@linkplain Clash clashes} with that of a running node. It writes nothing.
 *
 * <p>A killed node counts as running for up to a minute. So the check waits until the other node renews its row, which refuses this
 * one, or until that row is gone or has expired.
 */
record StartCheck(NodeDescription own, NodeDirectory directory) {

    private static final Duration POLL = Duration.ofMillis(500);

    /** Throws {@link OutboxConfigurationException} to refuse the start. A node that cannot read the tables starts. */
    void run() {
        try {
            awaitOrRefuse();
        } catch (OutboxStoreException _) {
            // The relay reports the outage.
        }
    }

    private void awaitOrRefuse() {
        Map<UUID, Instant> firstSeen = new HashMap<>();
        for (List<Clash> clashes = clashes(); !clashes.isEmpty(); clashes = clashes()) {
            if (firstSeen.isEmpty()) {
                Clash first = clashes.getFirst();
                ConsumerLog.AWAITS_OTHER_NODE.log(
                        first.other().name(), first.own().name());
            }
            for (Clash clash : clashes) {
                UUID node = clash.otherNode().id();
                Instant seen = directory
                        .journal()
                        .nodes(Set.of(clash.own().source().channel()))
                        .get(node);
                boolean renewed = seen != null
                        && !firstSeen.computeIfAbsent(node, _ -> seen).equals(seen);
                if (renewed || Thread.currentThread().isInterrupted()) {
                    throw new OutboxConfigurationException(describe(clash));
                }
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private List<Clash> clashes() {
        NodeDirectory.Poll poll = directory.poll().orElse(null);
        if (poll == null || poll.running().isEmpty()) {
            return List.of();
        }
        return directory
                .registry()
                .with(directory.read(poll.running()).values(), poll.kept())
                .clashesOf(own);
    }

    private static String describe(Clash clash) {
        String name = clash.own().name();
        String other = clash.other().name();
        String subject = "The new consumer '" + name + "' of the channel '"
                + clash.own().source().channel() + "' ";
        if (name.equals(other)) {
            return subject + "has the name of a consumer with other code in the running application '"
                    + clash.otherNode().shownName() + "', so each would get only some of the events."
                    + " Give it a name of its own in @Idempotent, or rename its class if it has no such annotation.";
        }
        return subject + "takes events that '" + other
                + "' takes on a running node, and no longer takes in this release."
                + " Side by side, both would process each of those events."
                + " If you have renamed or moved that code, wait until 'outboxctl status' shows no events for '" + other
                + "', and stop the old nodes before you start this one."
                + " If the two are unrelated, add '" + name + "' in one release and remove '" + other + "' in the next."
                + " If this is another application, give each application its own outbox.source.";
    }
}
