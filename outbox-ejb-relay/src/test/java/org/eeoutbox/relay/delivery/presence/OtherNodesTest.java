package org.eeoutbox.relay.delivery.presence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.logging.Logger;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.Registry;
import org.junit.jupiter.api.Test;

/** When a node describes itself, and for how long it counts on another node. */
class OtherNodesTest implements NodeDirectory {

    private final NodeDescription own = new NodeDescription(UUID.randomUUID(), "shop", ChannelNodesTest.node("bill:a"));
    private final NodeDescription other =
            new NodeDescription(UUID.randomUUID(), "shop", ChannelNodesTest.node("bill:a mail:a"));
    private final Set<UUID> running = new HashSet<>(Set.of(own.id(), other.id()));
    private final Set<UUID> silent = new HashSet<>();
    private final List<String> statements = new ArrayList<>();
    private final Set<String> kept = new HashSet<>();
    private boolean granted = true;
    private boolean denied;
    private int second;
    private final OtherNodes nodes = new OtherNodes(own, () -> this);
    private final HeartbeatPoll poll = new HeartbeatPoll(
            new HeartbeatPoll.DefaultStore(() -> this, () -> true),
            nodes,
            new Pauses(List.of(), waiting -> {}, (consumer, paused) -> {}),
            Duration.ofHours(1),
            () -> Duration.ofSeconds(second).toNanos());

    private final Heartbeat heartbeat = new Heartbeat(
            new OwnConsumers(own, List.of(), List.of()),
            () -> this,
            () -> null,
            poll,
            () -> Duration.ofSeconds(second).toNanos());

    @Override
    public Set<String> paused() {
        return Set.of("from the pauses alone");
    }

    @Override
    public void register(List<Subscription> consumers) {}

    @Override
    public CallJournal journal() {
        return new EmptyJournal() {
            @Override
            public void renew(UUID node, Set<String> channels) {
                if (denied) {
                    throw new OutboxStoreException("Permission denied.");
                }
                super.renew(node, channels);
            }
        };
    }

    @Override
    public boolean describe(NodeDescription node) {
        statements.add("describe at " + second);
        return granted;
    }

    @Override
    public Optional<Poll> poll() {
        return granted
                ? Optional.of(new Poll(Set.of("orders@bill"), Set.copyOf(kept), running, silent))
                : Optional.empty();
    }

    @Override
    public Map<UUID, Entry> read(Set<UUID> nodes) {
        statements.add("read at " + second);
        return Map.of(other.id(), new Entry(other, Instant.EPOCH));
    }

    @Override
    public void keep(List<DescribedConsumer> consumers) {
        consumers.forEach(each -> kept.add(each.ownChannel()));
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

    private void beatUntil(int end) {
        for (; second < end; second++) {
            heartbeat.beat();
        }
    }

    @Test
    void descriptionsAreWrittenAndReadOnce() {
        beatUntil(1);
        assertThat(poll.isExpired()).isTrue();

        beatUntil(3_600);

        assertThat(statements).containsExactly("describe at 0", "read at 1");
        assertThat(poll.isExpired()).isFalse();
        assertThat(poll.read()).containsExactly("orders@bill");
    }

    @Test
    void aConsumerIsKeptOnceItHasRunForAnHourBesideThisNode() {
        beatUntil(3_601);
        assertThat(kept).isEmpty();

        beatUntil(3_602);
        assertThat(kept).containsExactly("orders@mail");
    }

    @Test
    void theHourBeginsAgainAfterTheOtherNodeWasGone() {
        beatUntil(3_000);
        running.remove(other.id());
        beatUntil(3_001);
        running.add(other.id());
        beatUntil(6_000);

        assertThat(kept).isEmpty();
    }

    @Test
    void aNodeThatIsNoLongerListedDescribesItselfAgain() {
        beatUntil(100);
        running.remove(own.id());

        beatUntil(121);

        assertThat(statements).endsWith("describe at 100", "describe at 120");
    }

    @Test
    void withoutTheGrantThePausesAreStillReadAndANewGrantIsNoticed() {
        beatUntil(100);
        granted = false;
        beatUntil(200);
        assertThat(poll.read()).containsExactly("from the pauses alone");
        assertThat(nodes.differ()).isFalse();

        granted = true;
        beatUntil(702);

        assertThat(statements).endsWith("describe at 100", "describe at 700", "read at 701");
        assertThat(nodes.differ()).isTrue();
    }

    @Test
    void aSilentNodeGetsNoMoreCopiesButKeepsItsOwnForAWhile() {
        beatUntil(100);
        fallSilent();

        beatUntil(116);
        assertThat(nodes.differ()).isFalse();
        assertThat(nodes.runningOrStopping("orders").differ()).isTrue();

        assertThat(nodes.nextVanished()).isEqualTo(other);
        assertThat(nodes.nextVanished()).isNull();

        beatUntil(117);
        assertThat(nodes.runningOrStopping("orders").differ()).isFalse();
    }

    @Test
    void afterAnOutageTheOtherNodesHaveAMinuteToRenewTheirRows() {
        beatUntil(100);
        nodes.storeFailed();
        fallSilent();

        beatUntil(160);
        assertThat(nodes.differ()).isTrue();

        beatUntil(161);
        assertThat(nodes.differ()).isFalse();
    }

    @Test
    void aRowThatDeliveryNeedsIsReportedOnceWhileItCannotBeWritten() {
        Logger logger = Logger.getLogger("org.eeoutbox.consumer");
        List<String> warnings = new ArrayList<>();
        logger.setFilter(line -> !warnings.add(second + " " + line.getLevel() + " " + line.getMessage()));
        try {
            for (int end : List.of(100, 200, 300)) {
                denied = !denied;
                beatUntil(end);
            }
        } finally {
            logger.setFilter(null);
        }

        assertThat(warnings)
                .satisfiesExactly(
                        first -> assertThat(first)
                                .startsWith("15 WARNING OUTBOX-390")
                                .contains("outbox_node,"),
                        next -> assertThat(next).startsWith("225 WARNING OUTBOX-390"));
    }

    private void fallSilent() {
        running.remove(other.id());
        silent.add(other.id());
    }
}
