package org.eeoutbox.internal.connector;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.connector.IncomingStatus.Partition;
import org.eeoutbox.internal.connector.IncomingStatus.State;

/**
 * The status of one connector's receive loop. Only a client's evidence makes it "receiving": neither an opened client nor a
 * fetch without an exception does. A client that hangs cannot report, so a long silence counts as a failure. Thread-safe.
 */
public final class StatusReporter {

    private static final Duration SILENCE = Duration.ofSeconds(30);

    private final String channel;
    private final IncomingChannels channels;
    private final InstantSource clock;
    private final LongSupplier nanoClock;
    private volatile Map<Partition, DoubleSupplier> lags = Map.of();
    private volatile int groupPartitions;
    private State state = State.STARTING;
    private Instant since;
    private String detail = "";
    private boolean needsRestart;
    private boolean awaitsTopic;

    /** Whether the loop is waiting for the broker: for its first answer, or in a call of the client. */
    private boolean waiting;

    private long waitingSince;

    StatusReporter(String channel, IncomingChannels channels, InstantSource clock, LongSupplier nanoClock) {
        this.channel = channel;
        this.channels = channels;
        this.clock = clock;
        this.nanoClock = nanoClock;
        this.since = clock.instant();
    }

    /**
     * Reports that the broker has answered for all that the channel reads. It is cheap enough for each fetch.
     *
     * @param source what it receives from, such as "consumes 3 partitions"
     * @return whether this ends a time of not receiving
     */
    public synchronized boolean receiving(String source) {
        noticeSilence();
        boolean recovered = state == State.NOT_RECEIVING;
        enter(State.RECEIVING, source, Duration.ZERO);
        waitingSince = nanoClock.getAsLong();
        return recovered;
    }

    /**
     * Reports that nothing arrives, or nothing from a part of the channel. That lasts until {@link #receiving}. A further
     * report replaces the cause and keeps the time.
     *
     * @param cause sentences for an operator, without a secret
     */
    public void notReceiving(String cause) {
        notReceiving(cause, Duration.ZERO);
    }

    /**
     * Reports the same for a fault that was noticed late.
     *
     * @param cause sentences for an operator, without a secret
     * @param elapsed how long ago it began
     */
    public synchronized void notReceiving(String cause, Duration elapsed) {
        noticeSilence();
        enter(State.NOT_RECEIVING, cause, elapsed);
        waitingSince = nanoClock.getAsLong();
    }

    /**
     * Reports the same for a topic that does not exist, if there is no other problem. The node stays ready.
     *
     * @param cause names the topic
     * @param elapsed how long it has been missing
     */
    public synchronized void awaitsTopic(String cause, Duration elapsed) {
        notReceiving(cause, elapsed);
        awaitsTopic = state == State.NOT_RECEIVING;
    }

    /**
     * Replaces the partitions that this client has. The loop clears them when it has closed the client.
     *
     * @param owned each one's lag, or NaN while that is unknown; called on any thread, and must not block
     */
    public void partitions(Map<Partition, DoubleSupplier> owned) {
        groupPartitions = 0;
        lags = Map.copyOf(owned);
        owned.keySet().forEach(partition -> channels.found(channel, partition));
    }

    /**
     * Reports the size of the consumer group's work, until this client's partitions change.
     *
     * @param count the partitions of all topics that the channel reads; 0 unless the group has finished rebalancing
     */
    public void groupPartitions(int count) {
        groupPartitions = count;
    }

    /**
     * Logs and counts records that the broker has deleted before the channel read them.
     *
     * @param partition where they were
     * @param from the first lost offset
     * @param until the offset at which the channel goes on
     */
    public void lost(Partition partition, long from, long until) {
        ConnectorLog.RECORDS_LOST.log(channel, from, until - 1, partition.topic(), partition.number(), until);
        channels.lost(channel, until - from);
    }

    /**
     * Reads the status, without blocking.
     *
     * @return a snapshot
     */
    public IncomingStatus current() {
        Map<Partition, Double> measured = new HashMap<>();
        lags.forEach((partition, lag) -> measured.put(partition, lag.getAsDouble()));
        long lost = channels.lost(channel);
        synchronized (this) {
            noticeSilence();
            return new IncomingStatus(
                    channel,
                    state,
                    Optional.of(since),
                    detail,
                    needsRestart,
                    awaitsTopic,
                    Map.copyOf(measured),
                    lost,
                    groupPartitions);
        }
    }

    Optional<DoubleSupplier> lag(Partition partition) {
        return Optional.ofNullable(lags.get(partition));
    }

    /**
     * Finds out whether the channel waits for an operator.
     *
     * @return true while all its consumers are paused
     */
    public boolean isPaused() {
        return channels.isPaused(channel);
    }

    /** As with a missing topic, the node is not at fault and stays ready. */
    public synchronized void disconnectedForPause() {
        waiting = false;
        awaitsTopic(
                "An operator has paused a consumer. The messages stay in the broker until it is resumed.",
                Duration.ZERO);
    }

    /** The loop begins to wait for the broker. */
    public synchronized void started() {
        waiting = true;
        waitingSince = nanoClock.getAsLong();
    }

    /** The loop calls its client, which may not answer. */
    public synchronized void callBegins() {
        if (state != State.STARTING) {
            started();
        }
    }

    /** The loop has closed its client. */
    public synchronized void clientClosed() {
        groupPartitions = 0;
        lags = Map.of();
        waiting = state == State.STARTING;
    }

    /**
     * The loop has ended.
     *
     * @param cause for operators
     * @param restart whether only a restart of the application makes the channel receive again
     */
    public synchronized void stopped(String cause, boolean restart) {
        needsRestart |= restart;
        enter(State.STOPPED, cause, Duration.ZERO);
    }

    /**
     * Finds out whether the loop has ended.
     *
     * @return true after {@link #stopped}
     */
    public synchronized boolean isStopped() {
        return state == State.STOPPED;
    }

    private void noticeSilence() {
        long silent = nanoClock.getAsLong() - waitingSince;
        if (waiting && (awaitsTopic || !state.isFailing()) && silent > SILENCE.toNanos()) {
            enter(
                    State.NOT_RECEIVING,
                    "The broker does not answer. Check that it is running, and reachable from this node.",
                    Duration.ofNanos(silent));
        }
    }

    /** The first cause of a stop is the real one. */
    private void enter(State next, String text, Duration elapsed) {
        if (state != State.STOPPED) {
            since = state == next ? since : clock.instant().minus(elapsed);
            state = next;
            detail = text;
            awaitsTopic = false;
        }
    }
}
