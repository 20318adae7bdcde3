package org.eeoutbox.relay.delivery.broker;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.MessageTooLargeException;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.engine.FailureText;
import org.jspecify.annotations.Nullable;

/**
 * Tracks why a broker's channel makes no progress: a connector that has stopped, a failing event or a call that does
 * not return. Thread-safe.
 */
public final class ChannelStalls {

    /**
     * The duration after which a running call is reported as stalling its channel. The metrics count the call as
     * failing from then on too.
     */
    private static final Duration HANGING = Duration.ofMinutes(1);

    private enum Reason {
        FAILED,
        REQUESTED,
        TOO_LARGE
    }

    private record Retry(String eventId, String error, int failures, long since, Reason reason) {}

    private final ConsumerSettings settings;
    private final LongSupplier clock;
    private final BooleanSupplier paused;
    private final Map<Object, Retry> retries = new ConcurrentHashMap<>();
    private volatile @Nullable Long endedAt;

    /**
     * Creates the tracker for one channel.
     *
     * @param paused whether the whole channel is paused, in which case no message counts as failing
     */
    ChannelStalls(ConsumerSettings settings, LongSupplier nanoClock, BooleanSupplier paused) {
        this.paused = paused;
        this.settings = settings;
        this.clock = nanoClock;
    }

    /** Records that a message has failed, and stays unacked while it is retried. */
    void retrying(Object message, String eventId, Throwable cause) {
        add(message, new Retry(eventId, FailureText.classes(cause), 1, clock.getAsLong(), Reason.FAILED));
    }

    /** Records that a message will be retried, because a consumer has failed or has requested a wait. */
    void retrying(Object message, String eventId, String consumer, Failure failure) {
        if (failure.kind() == Kind.WAIT) {
            String request = consumer + " has asked for a wait of " + failure.delay();
            add(message, new Retry(eventId, request, 0, clock.getAsLong(), Reason.REQUESTED));
        } else {
            String error = FailureText.classes(failure.cause()) + " in the consumer '" + consumer + "'";
            add(message, new Retry(eventId, error, 1, clock.getAsLong(), Reason.FAILED));
        }
    }

    /** Records that a message stays unacked, because this node can neither process nor park it. */
    void tooLarge(Object message, String eventId, String place, MessageTooLargeException cause) {
        String text = "The message " + place + " stays unacked, and later events wait for it. " + cause.getMessage();
        add(message, new Retry(eventId, text, 1, clock.getAsLong(), Reason.TOO_LARGE));
    }

    private void add(Object message, Retry latest) {
        retries.merge(
                message,
                latest,
                (earlier, next) -> new Retry(
                        next.eventId(),
                        next.error(),
                        earlier.failures() + next.failures(),
                        earlier.since(),
                        next.reason()));
    }

    /** The time since the oldest message that is retried has first failed; empty if there is none on that channel. */
    public Optional<Duration> retryAge(String channel) {
        return failing()
                .filter(retry -> channel.equals(settings.channel()))
                .map(retry -> age(retry.since()))
                .max(Comparator.naturalOrder());
    }

    private Stream<Retry> failing() {
        return paused.getAsBoolean() ? Stream.empty() : retries.values().stream();
    }

    /** Forgets a message's failures, because this node no longer retries it. */
    void clear(Object message) {
        retries.remove(message);
    }

    /** Whether the connector has stopped delivering messages. */
    public boolean hasEnded() {
        return endedAt != null;
    }

    /** Records that the connector has stopped delivering messages. */
    void ended() {
        if (endedAt == null) {
            endedAt = clock.getAsLong();
        }
    }

    /**
     * Returns the most serious reason why the channel makes no progress, given this node's slow calls. A failing event
     * counts only after {@code slow-after}, unless it is too large for the heap.
     */
    public Optional<StalledConsumer> find(List<SlowCall> slowCalls) {
        Long ended = endedAt;
        if (ended != null) {
            String reason = "The connector has stopped delivering. Fix the cause, and restart the application.";
            return Optional.of(stall(reason, null, age(ended)));
        }
        return failing()
                .filter(retry ->
                        retry.reason() == Reason.TOO_LARGE || age(retry.since()).compareTo(settings.slowAfter()) >= 0)
                .min(Comparator.comparingLong(Retry::since))
                .map(oldest -> stall(describe(oldest), oldest.eventId(), age(oldest.since())))
                .or(() -> slowCalls.stream()
                        .filter(call -> call.channel().equals(settings.channel()))
                        .filter(call -> call.elapsed().compareTo(HANGING) >= 0)
                        .max(Comparator.comparing(SlowCall::elapsed))
                        .map(call -> stall(
                                "A call of " + call.method() + " has not returned, and "
                                        + (settings.parks() ? "its aggregate's " : "") + "later events wait for it.",
                                call.eventId(),
                                call.elapsed())));
    }

    private String describe(Retry oldest) {
        if (oldest.reason() == Reason.TOO_LARGE) {
            return oldest.error();
        }
        int others = retries.size() - 1;
        String failures = oldest.failures() == 1 ? "once" : oldest.failures() + " times";
        return (oldest.reason() == Reason.REQUESTED
                        ? "The consumer " + oldest.error() + ", and later events wait too."
                        : "An event has failed " + failures + " (" + oldest.error()
                                + "), and later events wait while it is retried.")
                + (others > 0 ? " Other failing events: " + others + "." : "")
                + (settings.onFailure() == ConsumerSettings.OnFailure.RETRY
                        ? " Fix the cause, or set '" + settings.key("on-failure") + "=park'."
                        : "");
    }

    private Duration age(long since) {
        return Duration.ofNanos(clock.getAsLong() - since);
    }

    private StalledConsumer stall(String reason, @Nullable String eventId, Duration elapsed) {
        return new StalledConsumer(settings.channel(), reason, Optional.ofNullable(eventId), Optional.of(elapsed));
    }
}
