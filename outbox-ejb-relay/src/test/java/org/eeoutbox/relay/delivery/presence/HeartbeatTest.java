package org.eeoutbox.relay.delivery.presence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.Registry;
import org.junit.jupiter.api.Test;

/** How a node joins and leaves a release, in which it alone has the consumer "mail". */
class HeartbeatTest implements NodeDirectory {

    private static final Duration LEASE = Duration.ofMillis(50);

    private final NodeDescription own =
            new NodeDescription(UUID.randomUUID(), "shop", ChannelNodesTest.node("bill:a mail:a"));
    private final NodeDescription other =
            new NodeDescription(UUID.randomUUID(), "shop", ChannelNodesTest.node("bill:a"));
    private final List<String> steps = new CopyOnWriteArrayList<>();
    private boolean readable = true;

    private final Heartbeat heartbeat = new Heartbeat(
            new OwnConsumers(
                    own,
                    List.of(),
                    List.of(new MissedEvents.Interest(
                            new MissedEvents.Events("orders", "a"),
                            "mail",
                            true,
                            MissedEvents.Transport.LOCAL,
                            Set.of()))),
            () -> this,
            () -> {
                steps.add("announce");
                throw new OutboxStoreException("There is no such table.");
            },
            new HeartbeatPoll(
                    new HeartbeatPoll.DefaultStore(() -> this, () -> true),
                    new OtherNodes(own, () -> this),
                    new Pauses(List.of(), waiting -> {}, (consumer, paused) -> {}),
                    LEASE,
                    () -> 0),
            () -> 0);

    @Test
    void aJoiningNodeSaysThatTheNodesDifferAndWaitsForALease() {
        Logger logger = Logger.getLogger("org.eeoutbox.consumer");
        logger.setFilter(line -> !steps.add(line.getMessage().split(" ", -1)[0]));
        long start = System.nanoTime();
        try {
            heartbeat.join();
        } finally {
            logger.setFilter(null);
        }

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(LEASE);
        assertThat(steps).startsWith("OUTBOX-398", "announce");
    }

    @Test
    void nothingIsWrittenWhileThePausesCannotBeRead() {
        readable = false;

        heartbeat.join();
        heartbeat.beat();

        assertThat(steps).isEmpty();
    }

    @Test
    void theLastNodeWithAConsumerPollsAtIntervalsUntilItsCopiesAreGone() {
        heartbeat.join();
        steps.clear();
        List<Long> polls = new CopyOnWriteArrayList<>();

        heartbeat.handOver(
                Duration.ofMinutes(1),
                () -> steps.add("only copies"),
                () -> polls.add(System.nanoTime()),
                channels -> channels.equals(List.of("orders@mail")) && polls.size() < 2);

        assertThat(steps).containsExactly("only copies");
        assertThat(polls).hasSize(2);
        assertThat(Duration.ofNanos(polls.get(1) - polls.get(0))).isGreaterThanOrEqualTo(Duration.ofMillis(200));
    }

    @Test
    void withoutAGracePeriodNothingIsHandedOver() {
        heartbeat.join();
        steps.clear();

        heartbeat.handOver(Duration.ZERO, () -> steps.add("only copies"), () -> steps.add("poll"), channels -> true);

        assertThat(steps).isEmpty();
    }

    @Override
    public Set<String> paused() {
        if (!readable) {
            throw new OutboxStoreException("Permission denied.");
        }
        return Set.of();
    }

    @Override
    public void register(List<Subscription> consumers) {}

    @Override
    public CallJournal journal() {
        return new EmptyJournal();
    }

    @Override
    public boolean describe(NodeDescription node) {
        return true;
    }

    @Override
    public Optional<Poll> poll() {
        return Optional.of(new Poll(Set.of(), Set.of(), Set.of(own.id(), other.id()), Set.of()));
    }

    @Override
    public Map<UUID, Entry> read(Set<UUID> ids) {
        return Map.of(other.id(), new Entry(other, Instant.EPOCH));
    }

    @Override
    public void keep(List<DescribedConsumer> consumers) {
        throw new AssertionError("These nodes are releases of one application.");
    }

    @Override
    public Registry registry() {
        return Registry.EMPTY;
    }

    @Override
    public List<TypeUse> typeUses(String channel) {
        throw new AssertionError("Only an unknown event needs this.");
    }

    @Override
    public List<DescribedConsumer> everDescribed(String channel) {
        throw new AssertionError("Only an unknown event needs this.");
    }
}
