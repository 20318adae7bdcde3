package org.eeoutbox.relay.health;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.ShardId;

/** How the channels do, by what the relay tells of them. Safe for use by several threads. */
public final class ChannelStates implements RelayListener {

    /** A broker may take so long; a client that cannot reach it goes on trying for minutes without a word. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final class State {
        private final AtomicInteger unanswered = new AtomicInteger();
        private volatile long progressAt;
        private volatile long confirmedAt;
        private volatile boolean everConfirmed;
        private volatile boolean open;
        private volatile boolean hasWork;
        private volatile boolean lastSendFailed;
        private volatile boolean turnedAway;
        private volatile long retryAt;
        private volatile Optional<FailureSummary> failure = Optional.empty();
    }

    private final Map<String, State> states = new TreeMap<>();
    private final LongSupplier clock;

    /**
     * Knows nothing bad yet.
     *
     * @param channels the channels of the relay
     * @param nanoClock a monotonic clock
     */
    public ChannelStates(Collection<String> channels, LongSupplier nanoClock) {
        this.clock = nanoClock;
        channels.forEach(channel -> states.put(channel, new State()));
    }

    /** The relay also reports on channels that carry only operators' requests, which are not watched. */
    private State of(String channel) {
        State state = states.get(channel);
        return state == null ? new State() : state;
    }

    Set<String> channels() {
        return states.keySet();
    }

    /**
     * Whether a channel takes nothing. A parking channel's silence does not count, since that is one hanging call of a consumer.
     *
     * @param channel which
     * @return {@code true} while it refuses all, or does not answer; {@code false} if there is nothing left to send
     */
    public boolean isDead(String channel) {
        return (ParkingChannel.parse(channel).isPresent() ? outage(channel) : trouble(channel)).isPresent();
    }

    /** Why a channel is dead; empty if it is not. An open breaker says nothing when there is nothing left to send. */
    public Optional<String> trouble(String channel) {
        return outage(channel).or(() -> silence(channel).map(time -> "no ack for " + time.toSeconds() + " s"));
    }

    /** The last failure of a send while the channel is unavailable, or else the broker's silence. */
    public Optional<FailureSummary> failure(String channel) {
        return outage(channel)
                .flatMap(any -> of(channel).failure)
                .or(() -> silence(channel).map(any -> new FailureSummary("no ack from the broker", null)));
    }

    /** The troubles that failed sends have shown. */
    Optional<String> outage(String channel) {
        State state = states.get(channel);
        if (state.open && (state.hasWork || state.unanswered.get() > 0)) {
            return Optional.of("unavailable");
        }
        if (state.turnedAway && clock.getAsLong() - state.retryAt < PATIENCE.toNanos()) {
            return Optional.of("destination unavailable");
        }
        return Optional.empty();
    }

    /** For how long no send has been acked, if that is unusually long. */
    Optional<Duration> silence(String channel) {
        State state = of(channel);
        int unanswered = state.unanswered.get();
        long silence = clock.getAsLong() - state.progressAt;
        return unanswered > 0 && silence > PATIENCE.toNanos()
                ? Optional.of(Duration.ofNanos(silence))
                : Optional.empty();
    }

    boolean hasConfirmedWithin(String channel, Duration time) {
        State state = states.get(channel);
        return state.everConfirmed && clock.getAsLong() - state.confirmedAt <= time.toNanos();
    }

    /** For the relays of other stores, whose acks show that a channel's broker is reachable. */
    public RelayListener acksElsewhere() {
        return new RelayListener() {
            @Override
            public void acked(OutboxEvent event, long nanos) {
                State state = of(event.channel());
                state.confirmedAt = clock.getAsLong();
                state.everConfirmed = true;
            }
        };
    }

    @Override
    public void looked(Set<ShardId> pending) {
        Set<String> withWork = pending.stream().map(ShardId::channel).collect(Collectors.toSet());
        states.forEach((channel, state) -> state.hasWork = withWork.contains(channel));
    }

    @Override
    public void sent(OutboxEvent event) {
        State state = of(event.channel());
        if (state.unanswered.getAndIncrement() == 0) {
            state.progressAt = clock.getAsLong();
        }
    }

    @Override
    public void acked(OutboxEvent event, long nanos) {
        State state = of(event.channel());
        long now = clock.getAsLong();
        state.progressAt = now;
        state.confirmedAt = now;
        state.everConfirmed = true;
        state.lastSendFailed = false;
        state.turnedAway = false;
        state.unanswered.decrementAndGet();
    }

    @Override
    public void replayed(OutboxEvent event, long nanos) {
        acked(event, nanos);
    }

    @Override
    public void aborted(OutboxEvent event) {
        of(event.channel()).unanswered.decrementAndGet();
    }

    @Override
    public void failed(OutboxEvent event, Throwable cause) {
        State state = of(event.channel());
        state.lastSendFailed = true;
        state.failure = Optional.of(FailureSummary.of(cause));
        state.unanswered.decrementAndGet();
    }

    /** A failure that costs no attempt is the destination's. It counts until the retry, or until any event is acked. */
    @Override
    public void postponed(OutboxEvent event, int attempts, Duration delay) {
        State state = of(event.channel());
        if (attempts == 0 && state.lastSendFailed) {
            state.retryAt = clock.getAsLong() + delay.toNanos();
            state.turnedAway = true;
        }
    }

    @Override
    public void paused(String channel, Duration delay, Throwable cause) {
        of(channel).failure = Optional.of(FailureSummary.of(cause));
        of(channel).open = true;
    }

    @Override
    public void resumed(String channel) {
        of(channel).open = false;
    }
}
