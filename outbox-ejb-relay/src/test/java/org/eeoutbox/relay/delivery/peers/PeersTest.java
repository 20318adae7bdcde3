package org.eeoutbox.relay.delivery.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.junit.jupiter.api.Test;

/** When a node describes itself, and for how long it counts on another node. */
class PeersTest implements NodeDirectory {

    private final NodeDescription own = new NodeDescription(UUID.randomUUID(), "shop", ChannelPeersTest.node("bill:a"));
    private final NodeDescription other =
            new NodeDescription(UUID.randomUUID(), "shop", ChannelPeersTest.node("bill:a mail:a"));
    private final Set<UUID> running = new HashSet<>(Set.of(own.id(), other.id()));
    private final Set<UUID> silent = new HashSet<>();
    private final List<String> statements = new ArrayList<>();
    private boolean migrated = true;
    private int second;
    private final Peers peers = new Peers(
            own,
            this::parking,
            Duration.ofHours(1),
            () -> Duration.ofSeconds(second).toNanos());

    private Parking parking() {
        return (Parking) Proxy.newProxyInstance(
                Parking.class.getClassLoader(),
                new Class<?>[] {Parking.class},
                (proxy, method, arguments) ->
                        method.getName().equals("directory") ? this : Optional.of(Set.of("from the old query")));
    }

    @Override
    public boolean describe(NodeDescription node) {
        statements.add("describe at " + second);
        return migrated;
    }

    @Override
    public Optional<Poll> poll() {
        return migrated ? Optional.of(new Poll(Set.of("orders@bill"), running, silent)) : Optional.empty();
    }

    @Override
    public Map<UUID, Entry> read(Set<UUID> nodes) {
        statements.add("read at " + second);
        return Map.of(other.id(), new Entry(other, Instant.EPOCH));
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
            peers.poll();
            peers.describeIfDue();
        }
    }

    @Test
    void descriptionsAreWrittenAndReadOnce() {
        beatUntil(1);
        assertThat(peers.isExpired()).isTrue();

        beatUntil(3_600);

        assertThat(statements).containsExactly("describe at 0", "read at 1");
        assertThat(peers.isExpired()).isFalse();
        assertThat(peers.poll()).contains(Set.of("orders@bill"));
    }

    @Test
    void aNodeThatIsNoLongerListedDescribesItselfAgain() {
        beatUntil(100);
        running.remove(own.id());

        beatUntil(121);

        assertThat(statements).endsWith("describe at 100", "describe at 120");
    }

    @Test
    void withoutTheTableThePausesAreStillReadAndAMigrationIsNoticed() {
        beatUntil(100);
        migrated = false;
        beatUntil(200);
        assertThat(peers.poll()).contains(Set.of("from the old query"));
        assertThat(peers.differ()).isFalse();

        migrated = true;
        beatUntil(702);

        assertThat(statements).endsWith("describe at 100", "describe at 700", "read at 701");
        assertThat(peers.differ()).isTrue();
    }

    @Test
    void aSilentNodeGetsNoMoreCopiesButKeepsItsOwnForAWhile() {
        beatUntil(100);
        fallSilent();

        beatUntil(116);
        assertThat(peers.differ()).isFalse();
        assertThat(peers.runningOrStopping("orders").differ()).isTrue();

        assertThat(peers.nextVanished()).isEqualTo(other);
        assertThat(peers.nextVanished()).isNull();

        beatUntil(117);
        assertThat(peers.runningOrStopping("orders").differ()).isFalse();
    }

    @Test
    void afterAnOutageTheOtherNodesHaveAMinuteToRenewTheirRows() {
        beatUntil(100);
        peers.storeFailed();
        fallSilent();

        beatUntil(160);
        assertThat(peers.differ()).isTrue();

        beatUntil(161);
        assertThat(peers.differ()).isFalse();
    }

    private void fallSilent() {
        running.remove(other.id());
        silent.add(other.id());
    }
}
