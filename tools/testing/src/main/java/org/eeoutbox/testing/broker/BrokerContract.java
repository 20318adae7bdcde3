package org.eeoutbox.testing.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.spi.broker.BoundChannel;
import org.junit.jupiter.api.AfterEach;

/**
 * The tests that a {@link org.eeoutbox.spi.broker.BrokerBinding} and its connector must pass. A subclass starts one real
 * broker for all tests, with automatic creation of destinations off. The class path needs outbox-jpa, outbox-ejb-relay
 * and, ahead of outbox-testing, SmallRye Reactive Messaging.
 */
public abstract non-sealed class BrokerContract extends BrokerScenarios {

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

    final void createAndStart(String channel) throws Exception {
        createDestination(channel);
        start(channel);
    }

    final void kill() throws Exception {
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

    final void assertFailsWithoutLoss(int events) throws SQLException {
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

    final void assertInOrder(String destination, int events) throws Exception {
        eventually()
                .untilAsserted(() -> assertThat(
                                arrivals(destination).stream().map(Arrival::id).distinct())
                        .hasSize(events));
        Arrival.assertOrder(arrivals(destination));
        assertThat(tables.count("outbox_quarantine")).isZero();
    }
}
