package org.eeoutbox.relay.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.relay.health.BacklogDetails.Isolation;
import org.eeoutbox.relay.metrics.RecentActivity;
import org.eeoutbox.spi.Backlog.Standing;
import org.junit.jupiter.api.Test;

/** Billing is sick, and shares the local channel orders with shipping. The channels' check counts towards readiness. */
class SickConsumerHealthTest {

    private static final String BILLING = "orders@billing";
    private static final String SHIPPING = "orders@shipping";
    private static final Set<String> CHANNELS = Set.of("orders", BILLING, SHIPPING, "exports");

    private final AtomicLong now = new AtomicLong();
    private final ChannelStates states = new ChannelStates(CHANNELS, now::get);
    private final Map<String, Standing> tables = new HashMap<>();
    private final Map<String, Isolation> isolated = new HashMap<>();
    private final Vitals vitals = new Vitals(
            new HealthSettings(Duration.ofMinutes(10), Duration.ZERO, /* report= */ false),
            states,
            this::standing,
            new BacklogDetails(
                    "orders"::equals,
                    this::standing,
                    () -> Duration.ZERO,
                    channel -> isolated.getOrDefault(channel, Isolation.NONE)),
            new Vitals.Surroundings(now::get, Thread::new, channel -> true, Duration.ofSeconds(1), () -> false));

    private Optional<Standing> standing(String channel) {
        return Optional.ofNullable(tables.get(channel));
    }

    private void pending(String channel, int events, Duration age) {
        tables.put(channel, new Standing(events, Optional.of(age), 0, 0, 0, false));
    }

    private void hang(String channel) {
        OutboxMessage message =
                OutboxMessage.about("order", "42").type("t").channel(channel).build();
        states.sent(
                new OutboxEvent(new UUID(0, 1), message, OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1));
        now.addAndGet(Duration.ofSeconds(30).toNanos());
    }

    @Test
    void aStarvedConsumerNamesItsChannelsBacklog() {
        pending("orders", 3, Duration.ofSeconds(1));
        assertThat(vitals.channels().data().values()).containsOnly("works");

        pending("orders", 104, Duration.ofSeconds(52));

        assertThat(vitals.channels().up()).isTrue();
        assertThat(vitals.channels().data())
                .containsEntry("orders", "104 events pending for up to 52 s")
                .containsEntry(SHIPPING, "its channel 'orders' is behind: 104 events pending for up to 52 s");
    }

    @Test
    void aConsumerWhoseParkedEventsPileUpDoesNotWork() {
        tables.put(BILLING, new Standing(0, Optional.empty(), 40, 38, 2, false));

        assertThat(vitals.channels().data())
                .containsEntry(BILLING, "40 parked events waiting, 2 quarantined")
                .containsEntry(SHIPPING, "works");
    }

    @Test
    void aConsumerThatIsKeptApartSaysWhy() {
        isolated.put(BILLING, Isolation.DIVERTED);
        assertThat(vitals.channels().data()).containsEntry(BILLING, "its calls are slow, so its new events are parked");

        isolated.put(BILLING, Isolation.CIRCUIT_OPEN);
        pending(BILLING, 900, Duration.ofHours(1));
        assertThat(vitals.channels().data().get(BILLING))
                .startsWith(
                        "its circuit breaker is open, so failed events wait for its service without using attempts; oldest");

        isolated.put(BILLING, Isolation.STOPPED);
        assertThat(vitals.channels().data().get(BILLING)).startsWith("it is stopped by calls that do not return");
        assertThat(vitals.channels().up()).isTrue();
    }

    @Test
    void aConsumerOfAPausedChannelSaysSo() {
        tables.put("orders", new Standing(9, Optional.of(Duration.ofHours(1)), 0, 0, 0, true));

        assertThat(vitals.channels().data()).containsEntry(SHIPPING, "its channel 'orders' is paused");
    }

    @Test
    void aCallThatHangsIsReportedButKeepsTheNodeReady() {
        hang(BILLING);
        hang("orders");

        assertThat(vitals.channels().up()).isTrue();
        assertThat(vitals.channels().data())
                .containsEntry("orders", "no call has succeeded for 30 s")
                .containsEntry(SHIPPING, "its channel 'orders' is behind: no call has succeeded for 30 s");
        assertThat(vitals.problem("orders")).isEmpty();

        hang("exports");
        assertThat(vitals.channels().up()).isFalse();
    }

    @Test
    void parkedEventsOfAnyAgeKeepTheNodeReady() {
        pending(BILLING, 900, Duration.ofHours(1));
        assertThat(vitals.channels().up()).isTrue();
        assertThat(vitals.channels().data()).containsEntry(BILLING, "oldest event has waited 3600 s");

        tables.put(BILLING, new Standing(0, Optional.empty(), 9, 9, 0, false, Optional.of(Duration.ofHours(1))));
        assertThat(vitals.channels().data())
                .containsEntry(BILLING, "an event has waited 3600 s without using attempts");
    }

    @Test
    void theConsoleLearnsWhichChannelsHaveNoBroker() {
        var channels = new NodeStatus.Relay(vitals, new RecentActivity(CHANNELS, now::get)).channels();

        assertThat(CHANNELS).filteredOn(name -> !channels.get(name).local()).containsExactly("exports");
    }

    @Test
    void aBrokersStalledConsumersAreNamed() {
        var stalled = new StalledConsumer("web", "A call has not returned.", Optional.empty(), Optional.empty());
        var node = new NodeStatus(
                Optional.empty(),
                new NodeStatus.Stores(true, List.of()),
                new NodeStatus.Consumers(List.of(), true, List.of(), List.of(stalled)),
                Optional.empty(),
                List.of(),
                false);

        assertThat(RelayHealth.channels(node).up()).isTrue();
        assertThat(RelayHealth.channels(node).data()).containsEntry("stalled web", "A call has not returned.");
    }
}
