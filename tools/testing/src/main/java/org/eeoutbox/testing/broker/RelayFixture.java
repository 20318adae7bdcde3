package org.eeoutbox.testing.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.inject.se.SeContainer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.ejb.BeanParts;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.node.Host;
import org.eeoutbox.relay.node.Node;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.testing.internal.RelayContainer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs the relay for one test, with real connectors, in Weld SE and on an empty H2 database. One runs at a time. */
public abstract class RelayFixture {

    /** The number of aggregates in a {@linkplain #appendRound round}. */
    protected static final int AGGREGATES = 60;

    /** Configuration by full key for the next {@link #start}; it overrides the channel's attributes. */
    protected final Map<String, String> settings = new HashMap<>();

    /** The causes of all failed sends. */
    protected final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    /** The relay's log messages. */
    protected final Queue<String> log = new ConcurrentLinkedQueue<>();

    final Tables tables = new Tables();
    final AtomicInteger pauses = new AtomicInteger();
    final AtomicInteger sends = new AtomicInteger();
    private final AtomicInteger acked = new AtomicInteger();
    private final Logger logger = Logger.getLogger("org.eeoutbox.relay");
    private volatile boolean discarding;
    private @Nullable SeContainer container;
    private @Nullable Node node;

    /** For subclasses. */
    protected RelayFixture() {}

    /**
     * Configures a channel that publishes to the destination of the same name.
     *
     * @param channel the channel's name
     * @return attributes by bare name, including {@code connector}, with timeouts of a few seconds
     */
    protected abstract Map<String, String> attributes(String channel);

    /**
     * Adds beans that CDI does not discover on the class path.
     *
     * @return none by default
     */
    protected List<Class<?>> beans() {
        return List.of();
    }

    /**
     * Chooses who feeds the connector.
     *
     * @return {@code true} by default; {@code false} hides SmallRye, so that the relay calls one of its own connectors
     */
    protected boolean usesReactiveMessaging() {
        return true;
    }

    @BeforeEach
    final void createTables() throws SQLException {
        tables.create();
    }

    /**
     * Deploys the application and starts its relay.
     *
     * @param channel the relay's only channel
     * @param moreBeans further bean classes
     */
    protected final void start(String channel, Class<?>... moreBeans) {
        logger.setFilter(entry -> log.add(entry.getMessage()));
        Map<String, String> values = new HashMap<>();
        attributes(channel).forEach((key, value) -> values.put("mp.messaging.outgoing." + channel + "." + key, value));
        values.put("outbox.channels", channel);
        values.put("outbox.source", "/contract");
        values.put("outbox.attempts.min-delay", "PT0.1S");
        values.putAll(settings);

        Class<?>[] classes =
                Stream.concat(beans().stream(), Stream.of(moreBeans)).toArray(Class<?>[]::new);
        container = usesReactiveMessaging()
                ? RelayContainer.start(values, classes)
                : RelayContainer.startWithoutMessaging(values, classes);
        ChannelExtension extension = container.getBeanManager().getExtension(ChannelExtension.class);
        var beans = container.getBeanManager().createInstance();
        node = Node.start(new BeanParts(extension, beans), new OneChannel(channel));
    }

    /** Publishes one channel from the test's tables, whatever other channels and consumers the class path has. */
    private final class OneChannel implements Host {
        private final String channel;

        OneChannel(String channel) {
            this.channel = channel;
        }

        @Override
        public Thread newThread(Runnable task) {
            return new Thread(task);
        }

        @Override
        public OutboxStore store(Supplier<OutboxStore> bean) {
            return new ForgetfulStore(tables.store(), () -> discarding);
        }

        @Override
        public Destinations destinations(Destinations planned) {
            return Destinations.all(planned.byChannel().apply(channel));
        }

        @Override
        public boolean runsConsumers() {
            return false;
        }

        @Override
        public List<RelayListener> listeners() {
            return List.of(new Counts());
        }
    }

    private final class Counts implements RelayListener {
        @Override
        public void sent(OutboxEvent event) {
            sends.incrementAndGet();
        }

        @Override
        public void acked(OutboxEvent event, long nanos) {
            acked.incrementAndGet();
        }

        @Override
        public void failed(OutboxEvent event, Throwable cause) {
            failures.add(cause);
        }

        @Override
        public void paused(String channel, Duration delay, Throwable cause) {
            pauses.incrementAndGet();
        }
    }

    /** Stops the application, if it runs. The tables remain for another {@link #start}. */
    protected final void stopApplication() {
        if (node != null) {
            node.stop(Duration.ofSeconds(1));
            node = null;
        }
        if (container != null) {
            container.close();
            container = null;
        }
    }

    @AfterEach
    final void cleanUp() throws SQLException {
        stopApplication();
        RelayContainer.releaseConfig();
        tables.drop();
        logger.setFilter(null);
        assertThat(log)
                .as("the binding fits this version of the connector")
                .noneMatch(line -> line.startsWith("OUTBOX-219"));
    }

    /**
     * Gives access to the application's beans.
     *
     * @return the running container
     */
    protected final SeContainer container() {
        return Objects.requireNonNull(container, "Call start first.");
    }

    /**
     * Simulates a crash between ack and settlement.
     *
     * @param discard {@code true} to leave acked events pending, so that they are sent again
     */
    protected final void discardSettlements(boolean discard) {
        discarding = discard;
    }

    /**
     * Counts the connector's acks.
     *
     * @return their number in this test, repeated sends included
     */
    protected final int acks() {
        return acked.get();
    }

    /**
     * Reads the quarantine.
     *
     * @return the events' ids
     * @throws SQLException if the database fails
     */
    protected final Set<String> quarantined() throws SQLException {
        return tables.quarantined();
    }

    /**
     * Begins a wait for a condition.
     *
     * @return a wait of at most two minutes
     */
    protected static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(100));
    }

    /**
     * Makes the relay poll until a condition holds.
     *
     * @param condition what to wait for
     */
    protected final void pollUntil(Callable<Boolean> condition) {
        Node running = Objects.requireNonNull(node, "Call start first.");
        eventually().until(() -> {
            running.tick();
            return condition.call();
        });
    }

    /** Waits until the relay next reports the channel as unavailable. */
    protected final void awaitPause() {
        int before = pauses.get();
        pollUntil(() -> pauses.get() > before);
    }

    /** Waits until every event is settled or quarantined. */
    protected final void awaitDrained() {
        pollUntil(() -> tables.unpublished() == 0);
    }

    /**
     * Stores the first event of an aggregate of type {@code thing}.
     *
     * @param channel the channel's name
     * @param aggregate the aggregate's id
     * @param payload null for a tombstone
     * @param headers a JSON object, or null
     * @return the event's id
     * @throws SQLException if the database fails
     */
    protected final UUID append(String channel, String aggregate, byte @Nullable [] payload, @Nullable String headers)
            throws SQLException {
        return tables.append(channel, "thing", aggregate, 1, payload, headers);
    }

    /**
     * Stores one event for each of {@value #AGGREGATES} aggregates.
     *
     * @param channel the channel's name
     * @param sequence the round's number, from 1
     * @throws SQLException if the database fails
     */
    protected final void appendRound(String channel, int sequence) throws SQLException {
        appendEach(channel, "thing", AGGREGATES, sequence);
    }

    final void appendEach(String channel, String aggregateType, int aggregates, int sequence) throws SQLException {
        for (int i = 0; i < aggregates; i++) {
            tables.append(
                    channel, aggregateType, "a-" + i, sequence, ("{\"n\":" + sequence + "}").getBytes(UTF_8), null);
        }
    }
}
