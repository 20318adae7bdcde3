package org.eeoutbox.testing.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.spi.broker.BoundChannel;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test methods that {@link BrokerContract} inherits. That class declares how they reach the broker. */
abstract sealed class BrokerScenarios extends RelayFixture permits BrokerContract {

    // Abstract methods cannot be declared here: japicmp would report them as added to the released subclass.
    private final BrokerContract broker = (BrokerContract) this;

    @Test
    @Tag("guard")
    void everyValueArrivesAsItWasStored() throws Exception {
        broker.createAndStart("values");
        byte[] every = new byte[256];
        for (int i = 0; i < every.length; i++) {
            every[i] = (byte) i;
        }
        byte[] large = new byte[1 << 20];
        Arrays.fill(large, (byte) 'x');
        List<byte @Nullable []> payloads =
                Arrays.asList("{\"é\":\"漢 🎉 مرحبا\"}".getBytes(UTF_8), every, large, new byte[0], null);
        UUID[] ids = new UUID[payloads.size()];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = append("values", "Zürich 漢 " + i, payloads.get(i), "{\"region\":\"é 漢\"}");
        }
        awaitDrained();

        eventually()
                .untilAsserted(() -> assertThat(broker.arrivals("values"))
                        .extracting(Arrival::id)
                        .contains(Arrays.stream(ids).map(UUID::toString).toArray(String[]::new)));
        for (Arrival arrival : broker.arrivals("values")) {
            int i = Integer.parseInt(arrival.key().substring("Zürich 漢 ".length()));
            assertThat(arrival.id()).isEqualTo(ids[i].toString());
            assertThat(arrival.payload()).isEqualTo(payloads.get(i));
            assertThat(arrival.headers()).containsEntry("region", "é 漢");
            assertThat(arrival.attributes())
                    .containsEntry("specversion", "1.0")
                    .containsEntry("source", "/contract")
                    .containsEntry("type", "thing.changed")
                    .containsEntry("subject", arrival.key())
                    .containsEntry("partitionkey", arrival.key())
                    .containsEntry("sequence", "1")
                    .containsEntry("previoussequence", "0");
        }
    }

    @Test
    void headersDoNotShadowTheTransportsOwnAttributes() throws Exception {
        broker.createAndStart("shadows");
        Set<String> ids = new HashSet<>();
        String headers = "{\"ce-id\":\"req-1\",\"cloudEvents_id\":\"req-1\"}";
        for (int i = 0; i < 5; i++) {
            ids.add(append("shadows", "a-" + i, new byte[1], headers).toString());
        }
        awaitDrained();

        eventually().until(() -> broker.arrivals("shadows").size() >= ids.size());
        assertThat(broker.arrivals("shadows")).extracting(Arrival::id).hasSameElementsAs(ids);
        assertThat(broker.arrivals("shadows"))
                .allSatisfy(arrival -> assertThat(arrival.headers()).containsEntry("ce-id", "req-1"));
    }

    @Test
    @Tag("guard")
    void anOutageLosesInvertsAndQuarantinesNothing() throws Exception {
        broker.createAndStart("outage");
        appendRound("outage", 1);
        awaitDrained();
        BoundChannel bound =
                container().select(ChannelExtension.class).get().bound("outage").orElseThrow();
        assertThat(bound.probe()).isTrue();
        broker.kill();
        assertThat(bound.probe()).isEqualTo(!broker.probesBroker());
        appendRound("outage", 2);
        appendRound("outage", 3);
        pollUntil(() -> pauses.get() > 2);
        broker.restart();
        awaitDrained();

        broker.assertDelivered("outage", 3);
    }

    /** What is in flight when a broker dies is never answered by some connectors, and may count for ever. */
    @Test
    void outageAfterOutageTheChannelComesBack() throws Exception {
        broker.createAndStart("outages");
        for (int round = 1; round <= 6; round += 2) {
            appendRound("outages", round);
            int before = acks();
            pollUntil(() -> acks() > before);
            broker.kill();
            appendRound("outages", round + 1);
            int pausesBefore = pauses.get();
            pollUntil(() -> pauses.get() > pausesBefore || tables.unpublished() == 0);
            broker.restart();
        }
        awaitDrained();

        broker.assertDelivered("outages", 6);
    }

    @Test
    @Tag("guard")
    void whatTheBrokerRefusesIsQuarantinedAndTheOthersArrive() throws Exception {
        broker.createAndStart("refusals");
        Set<String> refused = new HashSet<>();
        for (int i = 0; i < AGGREGATES; i++) {
            refused.add(broker.appendRefused("refusals", "refused-" + i).toString());
            append("refusals", "taken-" + i, "{}".getBytes(UTF_8), null);
        }
        awaitDrained();
        appendRound("refusals", 1);
        awaitDrained();

        assertThat(tables.quarantined()).isEqualTo(refused);
        assertThat(tables.reasons()).allSatisfy(reason -> assertThat(reason).isNotBlank());
        eventually()
                .untilAsserted(() -> assertThat(broker.arrivals("refusals"))
                        .hasSizeGreaterThanOrEqualTo(2 * AGGREGATES)
                        .extracting(Arrival::id)
                        .doesNotContainAnyElementsOf(refused));
    }

    /** Finds connectors that ack on write, or match a new connection's confirms to the old one's messages. */
    @Test
    @Tag("slow")
    void noSettledEventIsAbsentAfterAFrozenBrokerIsKilled() throws Exception {
        broker.createAndStart("frozen");
        appendEach("frozen", "thing", 12, 1);
        awaitDrained();
        int acksBefore = acks();
        int sendsBefore = sends.get();
        broker.freezeBroker();
        try {
            appendEach("frozen", "thing", 5, 2);
            pollUntil(() -> sends.get() >= sendsBefore + 5);
            eventually()
                    .during(Duration.ofMillis(500))
                    .failFast("A frozen broker cannot ack", () -> acks() > acksBefore)
                    .until(() -> acks() == acksBefore);
        } finally {
            broker.kill();
        }
        broker.restart();
        for (int i = 0; i < 12; i++) {
            append("frozen", "later-" + i, new byte[1], null);
        }
        awaitDrained();

        broker.assertInOrder("frozen", 12 + 5 + 12);
    }

    /** The broker's duplicate detection must let it pass. */
    @Test
    void aReplayedEventArrivesAgain() throws Exception {
        String id = append("replay", "a", new byte[1], null).toString();
        broker.createAndStart("replay");
        awaitDrained();
        for (int i = 0; i < 2; i++) {
            tables.replayAll();
            awaitDrained();
        }

        eventually()
                .untilAsserted(() -> assertThat(broker.arrivals("replay"))
                        .extracting(Arrival::id)
                        .startsWith(id, id, id));
    }

    @Test
    @Tag("guard")
    void twentyHotAggregatesArriveInOrder() throws Exception {
        for (int sequence = 1; sequence <= 25; sequence++) {
            appendEach("hot", "thing", 20, sequence);
        }
        broker.createAndStart("hot");
        awaitDrained();

        broker.assertInOrder("hot", 20 * 25);
    }

    @Test
    void anOversizedEventIsQuarantinedAndBlocksOnlyItsAggregate() throws Exception {
        UUID oversized = broker.appendOversized("oversized", "large");
        tables.append("oversized", "thing", "large", 2, new byte[1], null);
        broker.createAndStart("oversized");
        pollUntil(() -> !quarantined().isEmpty());
        UUID other = append("oversized", "small", new byte[1], null);
        pollUntil(() -> acks() > 0 && tables.unpublished() == 1);

        assertThat(quarantined()).containsExactly(oversized.toString());
        eventually()
                .untilAsserted(() -> assertThat(broker.arrivals("oversized"))
                        .extracting(Arrival::id)
                        .containsOnly(other.toString()));
    }

    /** A connector that pipelines has the successors in flight when the broker rejects the event. */
    @Test
    @Tag("guard")
    void onlyThePredecessorsOfARejectedEventArrive() throws Exception {
        UUID first = append("prefix", "a", new byte[1], null);
        UUID rejected = broker.appendOversized("prefix", "a");
        tables.renumber(rejected, 2);
        for (int sequence = 3; sequence <= 10; sequence++) {
            tables.append("prefix", "thing", "a", sequence, new byte[1], null);
        }
        broker.createAndStart("prefix");
        pollUntil(() -> !quarantined().isEmpty() && tables.unpublished() <= 8);

        assertThat(quarantined()).containsExactly(rejected.toString());
        eventually().until(() -> !broker.arrivals("prefix").isEmpty());
        assertThat(broker.arrivals("prefix")).extracting(Arrival::id).containsOnly(first.toString());
    }

    @Test
    @Tag("slow")
    void eventsWaitForAMissingDestination() throws Exception {
        appendEach("missing", "thing", 2, 1);
        start("missing");
        broker.assertFailsWithoutLoss(2);
        broker.createDestination("missing");
        awaitDrained();

        broker.assertInOrder("missing", 2);
    }

    @Test
    @Tag("slow")
    void eventsWaitWhileTheCredentialsAreWrong() throws Exception {
        Map<String, String> correct = Map.copyOf(settings);
        broker.wrongCredentials()
                .forEach((name, value) -> settings.put("mp.messaging.outgoing.credentials." + name, value));
        appendEach("credentials", "thing", 2, 1);
        broker.createAndStart("credentials");
        broker.assertFailsWithoutLoss(2);
        stopApplication();
        settings.clear();
        settings.putAll(correct);
        start("credentials");
        awaitDrained();

        broker.assertInOrder("credentials", 2);
    }

    /** The events for the missing destination come first, and fill more than a batch in every shard. */
    @Test
    @Tag("slow")
    void aTemplateRoutesEventsPastAMissingDestination() throws Exception {
        assumeTrue(broker.templateAttribute().isPresent(), "The binding has no destination template.");
        settings.put(
                "mp.messaging.outgoing.routed." + broker.templateAttribute().orElseThrow(), "routed.{aggregateType}");
        settings.put("outbox.relay.batch-size", "4");
        settings.put("outbox.attempts.max", "1");
        broker.createDestination("routed.order_line_");
        for (String aggregateType : List.of("late", "order/line#")) {
            appendEach("routed", aggregateType, 12, 1);
            appendEach("routed", aggregateType, 12, 2);
        }
        start("routed");
        pollUntil(() -> tables.unpublished() <= 24);
        broker.assertInOrder("routed.order_line_", 24);
        broker.createDestination("routed.late");
        awaitDrained();

        broker.assertInOrder("routed.late", 24);
    }
}
