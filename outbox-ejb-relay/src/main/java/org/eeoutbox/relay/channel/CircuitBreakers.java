package org.eeoutbox.relay.channel;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A circuit breaker for each destination of a template. Every send to a missing one hurts the others: it blocks Kafka's
 * producer, and cancels an AMQP channel. So a destination gets one trial event at a time until it acks. Thread-safe.
 */
@NullMarked
final class CircuitBreakers {

    /** How long other events wait for a first trial, and the pause after a failed one. */
    static final Duration TRIAL_WAIT = Duration.ofSeconds(2);

    private static final int MAX_REMEMBERED = 10_000;

    private enum Phase {
        FIRST_TRIAL,
        AVAILABLE,
        UNAVAILABLE,
        LATER_TRIAL
    }

    private record State(Phase phase, long since, String reason) {}

    /** An event was not sent, because its destination has not acked the trial. */
    static final class UnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnavailableException(String destination, String reason) {
            super(
                    "The destination '" + destination + "' is unavailable (" + reason
                            + "). Check that it exists or is routed to a queue, and that the application may write to it.",
                    null,
                    true,
                    false);
        }
    }

    private final BoundChannel channel;
    private final DestinationTemplate template;
    private final LongSupplier nanoClock;
    private final Map<String, State> states = new HashMap<>();

    CircuitBreakers(BoundChannel channel, DestinationTemplate template, LongSupplier nanoClock) {
        this.channel = channel;
        this.template = template;
        this.nanoClock = nanoClock;
    }

    CompletionStage<Void> send(OutboxEvent event, Function<OutboxEvent, CompletionStage<Void>> connector) {
        String name = template.resolve(event);
        Optional<String> obstacle = admit(name);
        if (obstacle.isPresent()) {
            return CompletableFuture.failedFuture(new UnavailableException(name, obstacle.get()));
        }
        try {
            return connector
                    .apply(template.splitsAggregates() ? withoutPredecessor(event) : event)
                    .whenComplete((acked, failure) -> responded(name, failure));
        } catch (RuntimeException e) {
            responded(name, e);
            throw e;
        }
    }

    /** The predecessor may have gone elsewhere, which an inbox would take for a gap. */
    private static OutboxEvent withoutPredecessor(OutboxEvent event) {
        return new OutboxEvent(
                event.id(),
                event.message(),
                event.sequence(),
                OptionalLong.empty(),
                event.occurredAt(),
                event.shard(),
                event.position());
    }

    /** Returns why the event must not be sent now, if so. */
    private synchronized Optional<String> admit(String name) {
        State state = awaitFirstTrial(name);
        long now = nanoClock.getAsLong();
        if (state == null) {
            if (states.size() >= MAX_REMEMBERED) {
                states.clear();
            }
            states.put(name, new State(Phase.FIRST_TRIAL, now, "no ack yet"));
        } else if (state.phase() != Phase.AVAILABLE) {
            // A connector may lose the trial without an ack or nack.
            Duration pause = state.phase() == Phase.UNAVAILABLE ? TRIAL_WAIT : channel.deliveryTimeout();
            if (now - state.since() < pause.toNanos()) {
                return Optional.of(state.reason());
            }
            states.put(name, new State(Phase.LATER_TRIAL, now, state.reason()));
        }
        return Optional.empty();
    }

    private synchronized @Nullable State awaitFirstTrial(String name) {
        State state = states.get(name);
        while (state != null && state.phase() == Phase.FIRST_TRIAL) {
            long left = state.since() + TRIAL_WAIT.toNanos() - nanoClock.getAsLong();
            if (left <= 0) {
                break;
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
            state = states.get(name);
        }
        return state;
    }

    private synchronized void responded(String name, @Nullable Throwable failure) {
        long now = nanoClock.getAsLong();
        if (failure == null) {
            states.put(name, new State(Phase.AVAILABLE, now, ""));
        } else if (channel.classify(failure).equals(Optional.of(Trouble.DESTINATION))) {
            states.put(name, new State(Phase.UNAVAILABLE, now, failure.toString()));
        } else {
            // The event or the broker has failed, so a trial has shown nothing.
            states.computeIfPresent(name, (key, state) -> state.phase() == Phase.AVAILABLE ? state : null);
        }
        notifyAll();
    }
}
