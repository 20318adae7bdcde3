package org.eeoutbox.testing.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.spi.broker.BoundChannel;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The tests that a {@link org.eeoutbox.spi.broker.BrokerBinding} and its connector must pass. A subclass starts one real
 * broker for all tests, with automatic creation of destinations off. The class path needs outbox-jpa, outbox-ejb-relay
 * and, ahead of outbox-testing, SmallRye Reactive Messaging.
 */
public abstract class BrokerContract extends RelayFixture {

    private boolean killed;

    /** For subclasses. */
    protected BrokerContract() {}

    /**
     * Configures a login that the broker rejects.
     *
     * @return attributes that override {@link #attributes}
     */
    protected abstract Map<String, String> wrongCredentials();

    /**
     * Creates a durable topic or queue. Called once per name.
     *
     * @param name lower-case letters, dots and underscores
     * @throws Exception if that fails
     */
    protected abstract void createDestination(String name) throws Exception;

    /**
     * Suspends the broker with its connections open, as SIGSTOP does. It is killed next.
     *
     * @throws Exception if that fails
     */
    protected abstract void freezeBroker() throws Exception;

    /**
     * Ends the broker without a shutdown, as SIGKILL does.
     *
     * @throws Exception if that fails
     */
    protected abstract void killBroker() throws Exception;

    /**
     * Starts the killed broker with the same address and data, and waits until it is ready.
     *
     * @throws Exception if that fails
     */
    protected abstract void startBroker() throws Exception;

    /**
     * Reads a destination. Never called before a restart in the same test.
     *
     * @param destination its name
     * @return all messages so far, including those of earlier calls, in order of arrival per aggregate
     * @throws Exception if that fails
     */
    protected abstract List<Arrival> arrivals(String destination) throws Exception;

    /**
     * Stores, with {@link #append}, an event above the broker's size limit. A payload of 1 MiB must be within it.
     *
     * @param channel the channel's name
     * @param aggregate the aggregate's id
     * @return the event's id
     * @throws Exception if that fails
     */
    protected abstract UUID appendOversized(String channel, String aggregate) throws Exception;

    /**
     * Stores an event that the broker always rejects; by default an oversized one.
     *
     * @param channel the channel's name
     * @param aggregate the aggregate's id
     * @return the event's id
     * @throws Exception if that fails
     */
    protected UUID appendRefused(String channel, String aggregate) throws Exception {
        return appendOversized(channel, aggregate);
    }

    /**
     * Enables the test of {@linkplain org.eeoutbox.spi.broker.DestinationTemplate destinations per event}.
     *
     * @return the attribute that takes the template; empty by default
     */
    protected Optional<String> templateAttribute() {
        return Optional.empty();
    }

    /**
     * States whether {@link BoundChannel#probe} detects an outage.
     *
     * @return {@code true} by default
     */
    protected boolean probesBroker() {
        return true;
    }

    @Test
    void everyValueArrivesAsItWasStored() throws Exception {
        createAndStart("values");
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
                .untilAsserted(() -> assertThat(arrivals("values"))
                        .extracting(Arrival::id)
                        .contains(Arrays.stream(ids).map(UUID::toString).toArray(String[]::new)));
        for (Arrival arrival : arrivals("values")) {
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
        createAndStart("shadows");
        Set<String> ids = new HashSet<>();
        String headers = "{\"ce-id\":\"req-1\",\"cloudEvents_id\":\"req-1\"}";
        for (int i = 0; i < 5; i++) {
            ids.add(append("shadows", "a-" + i, new byte[1], headers).toString());
        }
        awaitDrained();

        eventually().until(() -> arrivals("shadows").size() >= ids.size());
        assertThat(arrivals("shadows")).extracting(Arrival::id).hasSameElementsAs(ids);
        assertThat(arrivals("shadows"))
                .allSatisfy(arrival -> assertThat(arrival.headers()).containsEntry("ce-id", "req-1"));
    }

    @Test
    void anOutageLosesInvertsAndQuarantinesNothing() throws Exception {
        createAndStart("outage");
        appendRound("outage", 1);
        awaitDrained();
        BoundChannel bound = container().select(ChannelExtension.class).get().bound("outage");
        assertThat(bound.probe()).isTrue();
        kill();
        assertThat(bound.probe()).isEqualTo(!probesBroker());
        appendRound("outage", 2);
        appendRound("outage", 3);
        pollUntil(() -> pauses.get() > 2);
        restart();
        awaitDrained();

        assertDelivered("outage", 3);
    }

    /** What is in flight when a broker dies is never answered by some connectors, and may count for ever. */
    @Test
    void outageAfterOutageTheChannelComesBack() throws Exception {
        createAndStart("outages");
        for (int round = 1; round <= 6; round += 2) {
            appendRound("outages", round);
            int before = acks();
            pollUntil(() -> acks() > before);
            kill();
            appendRound("outages", round + 1);
            int pausesBefore = pauses.get();
            pollUntil(() -> pauses.get() > pausesBefore || tables.unpublished() == 0);
            restart();
        }
        awaitDrained();

        assertDelivered("outages", 6);
    }

    @Test
    void whatTheBrokerRefusesIsQuarantinedAndTheOthersArrive() throws Exception {
        createAndStart("refusals");
        Set<String> refused = new HashSet<>();
        for (int i = 0; i < AGGREGATES; i++) {
            refused.add(appendRefused("refusals", "refused-" + i).toString());
            append("refusals", "taken-" + i, "{}".getBytes(UTF_8), null);
        }
        awaitDrained();
        appendRound("refusals", 1);
        awaitDrained();

        assertThat(tables.quarantined()).isEqualTo(refused);
        assertThat(tables.reasons()).allSatisfy(reason -> assertThat(reason).isNotBlank());
        eventually()
                .untilAsserted(() -> assertThat(arrivals("refusals"))
                        .hasSizeGreaterThanOrEqualTo(2 * AGGREGATES)
                        .extracting(Arrival::id)
                        .doesNotContainAnyElementsOf(refused));
    }

    /** Finds connectors that ack on write, or match a new connection's confirms to the old one's messages. */
    @Test
    @Tag("slow")
    void noSettledEventIsAbsentAfterAFrozenBrokerIsKilled() throws Exception {
        createAndStart("frozen");
        appendEach("frozen", "thing", 12, 1);
        awaitDrained();
        int acksBefore = acks();
        int sendsBefore = sends.get();
        freezeBroker();
        try {
            appendEach("frozen", "thing", 5, 2);
            pollUntil(() -> sends.get() >= sendsBefore + 5);
            eventually()
                    .during(Duration.ofMillis(500))
                    .failFast("A frozen broker cannot ack", () -> acks() > acksBefore)
                    .until(() -> acks() == acksBefore);
        } finally {
            kill();
        }
        restart();
        for (int i = 0; i < 12; i++) {
            append("frozen", "later-" + i, new byte[1], null);
        }
        awaitDrained();

        assertInOrder("frozen", 12 + 5 + 12);
    }

    /** The broker's duplicate detection must let it pass. */
    @Test
    void aReplayedEventArrivesAgain() throws Exception {
        String id = append("replay", "a", new byte[1], null).toString();
        createAndStart("replay");
        awaitDrained();
        for (int i = 0; i < 2; i++) {
            tables.replayAll();
            awaitDrained();
        }

        eventually()
                .untilAsserted(() ->
                        assertThat(arrivals("replay")).extracting(Arrival::id).startsWith(id, id, id));
    }

    @Test
    void twentyHotAggregatesArriveInOrder() throws Exception {
        for (int sequence = 1; sequence <= 25; sequence++) {
            appendEach("hot", "thing", 20, sequence);
        }
        createAndStart("hot");
        awaitDrained();

        assertInOrder("hot", 20 * 25);
    }

    @Test
    void anOversizedEventIsQuarantinedAndBlocksOnlyItsAggregate() throws Exception {
        UUID oversized = appendOversized("oversized", "large");
        tables.append("oversized", "thing", "large", 2, new byte[1], null);
        createAndStart("oversized");
        pollUntil(() -> !quarantined().isEmpty());
        UUID other = append("oversized", "small", new byte[1], null);
        pollUntil(() -> acks() > 0 && tables.unpublished() == 1);

        assertThat(quarantined()).containsExactly(oversized.toString());
        eventually()
                .untilAsserted(() -> assertThat(arrivals("oversized"))
                        .extracting(Arrival::id)
                        .containsOnly(other.toString()));
    }

    /** A connector that pipelines has the successors in flight when the broker rejects the event. */
    @Test
    void onlyThePredecessorsOfARejectedEventArrive() throws Exception {
        UUID first = append("prefix", "a", new byte[1], null);
        UUID rejected = appendOversized("prefix", "a");
        tables.renumber(rejected, 2);
        for (int sequence = 3; sequence <= 10; sequence++) {
            tables.append("prefix", "thing", "a", sequence, new byte[1], null);
        }
        createAndStart("prefix");
        pollUntil(() -> !quarantined().isEmpty() && tables.unpublished() <= 8);

        assertThat(quarantined()).containsExactly(rejected.toString());
        eventually().until(() -> !arrivals("prefix").isEmpty());
        assertThat(arrivals("prefix")).extracting(Arrival::id).containsOnly(first.toString());
    }

    @Test
    @Tag("slow")
    void eventsWaitForAMissingDestination() throws Exception {
        appendEach("missing", "thing", 2, 1);
        start("missing");
        assertFailsWithoutLoss(2);
        createDestination("missing");
        awaitDrained();

        assertInOrder("missing", 2);
    }

    @Test
    @Tag("slow")
    void eventsWaitWhileTheCredentialsAreWrong() throws Exception {
        Map<String, String> correct = Map.copyOf(settings);
        wrongCredentials().forEach((name, value) -> settings.put("mp.messaging.outgoing.credentials." + name, value));
        appendEach("credentials", "thing", 2, 1);
        createAndStart("credentials");
        assertFailsWithoutLoss(2);
        stopApplication();
        settings.clear();
        settings.putAll(correct);
        start("credentials");
        awaitDrained();

        assertInOrder("credentials", 2);
    }

    /** The events for the missing destination come first, and fill more than a batch in every shard. */
    @Test
    @Tag("slow")
    void aTemplateRoutesEventsPastAMissingDestination() throws Exception {
        assumeTrue(templateAttribute().isPresent(), "The binding has no destination template.");
        settings.put("mp.messaging.outgoing.routed." + templateAttribute().orElseThrow(), "routed.{aggregateType}");
        settings.put("outbox.relay.batch-size", "4");
        settings.put("outbox.attempts.max", "1");
        createDestination("routed.order_line_");
        for (String aggregateType : List.of("late", "order/line#")) {
            appendEach("routed", aggregateType, 12, 1);
            appendEach("routed", aggregateType, 12, 2);
        }
        start("routed");
        pollUntil(() -> tables.unpublished() <= 24);
        assertInOrder("routed.order_line_", 24);
        createDestination("routed.late");
        awaitDrained();

        assertInOrder("routed.late", 24);
    }

    private void createAndStart(String channel) throws Exception {
        createDestination(channel);
        start(channel);
    }

    private void kill() throws Exception {
        killBroker();
        killed = true;
    }

    /** Also after a test that failed during an outage. */
    @AfterEach
    final void restart() throws Exception {
        if (killed) {
            killed = false;
            startBroker();
        }
    }

    private void assertFailsWithoutLoss(int events) throws SQLException {
        pollUntil(() -> pauses.get() > 0 || tables.unpublished() < events);
        assertThat(acks()).as("acks").isZero();
        assertThat(tables.unpublished()).as("pending events").isEqualTo(events);
    }

    /**
     * Asserts that all rounds arrive and nothing is quarantined. Duplicates pass; a first delivery out of order fails.
     *
     * @param channel the channel's name
     * @param rounds how often {@link #appendRound} was called
     * @throws Exception if the broker or the database cannot be read
     */
    protected final void assertDelivered(String channel, int rounds) throws Exception {
        assertInOrder(channel, AGGREGATES * rounds);
    }

    private void assertInOrder(String destination, int events) throws Exception {
        eventually()
                .untilAsserted(() -> assertThat(
                                arrivals(destination).stream().map(Arrival::id).distinct())
                        .hasSize(events));
        Arrival.assertOrder(arrivals(destination));
        assertThat(tables.count("outbox_quarantine")).isZero();
    }
}
