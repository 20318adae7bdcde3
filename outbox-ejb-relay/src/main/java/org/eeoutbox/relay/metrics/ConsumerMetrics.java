package org.eeoutbox.relay.metrics;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.DueTime;
import org.jspecify.annotations.NullMarked;

/** Measures the calls of typed consumers. Thread-safe. */
@NullMarked
public final class ConsumerMetrics implements CallObserver {

    /** A slow call counts as a failure from here on. */
    private static final Duration HANGING = Duration.ofMinutes(1);

    private record Key(String channel, String consumer) {}

    private record Recorders(LongConsumer callTime, LongConsumer lag) {}

    private final Map<Key, Recorders> recorders = new HashMap<>();
    private final Map<String, LongConsumer> retired = new HashMap<>();
    private final Map<String, String> failedChannels = new ConcurrentHashMap<>();
    private final Supplier<List<SlowCall>> slowCalls;
    private final LongSupplier nanoClock;
    private final InstantSource clock;

    /** Registers the series of all consumers, given by channel. */
    public ConsumerMetrics(
            Meter meter,
            Map<String, List<String>> consumers,
            Supplier<List<SlowCall>> slowCalls,
            LongSupplier nanoClock,
            InstantSource clock) {
        this.slowCalls = slowCalls;
        this.nanoClock = nanoClock;
        this.clock = clock;
        consumers.keySet().forEach(channel -> retired.put(channel, meter.recorder(Metric.RETIRED, channel)));
        consumers.forEach((channel, names) -> names.forEach(consumer -> {
            recorders.put(
                    new Key(channel, consumer),
                    new Recorders(
                            meter.recorder(Metric.CALL_TIME, channel, consumer),
                            meter.recorder(Metric.CONSUMER_LAG, channel, consumer)));
            meter.gauge(
                    Metric.SLOW_CALLS,
                    () -> (double) slowCallsOf(consumer)
                            .filter(call -> call.channel().equals(channel))
                            .count(),
                    channel,
                    consumer);
        }));
    }

    private Stream<SlowCall> slowCallsOf(String consumer) {
        return slowCalls.get().stream().filter(call -> call.consumer().equals(consumer));
    }

    /** The channel of a consumer's last call, if that has failed. */
    public Optional<String> failedChannel(String consumer) {
        return Optional.ofNullable(failedChannels.get(consumer));
    }

    /** Whether one of a consumer's calls seems to hang. */
    public boolean hangs(String consumer) {
        return slowCallsOf(consumer).anyMatch(call -> call.elapsed().compareTo(HANGING) >= 0);
    }

    @Override
    public Ending started(Call call) {
        Recorders own = requireNonNull(recorders.get(new Key(call.channel(), call.consumer())));
        long start = nanoClock.getAsLong();
        return failure -> {
            own.callTime().accept(nanoClock.getAsLong() - start);
            if (failure == null) {
                failedChannels.remove(call.consumer());
                Runnable effect = () ->
                        lag(call.event().metadata()).ifPresent(lag -> own.lag().accept(lag.toNanos()));
                call.outcome().shared().ifPresentOrElse(batch -> batch.afterCommit(effect), effect);
            } else {
                failedChannels.put(call.consumer(), call.channel());
            }
        };
    }

    @Override
    public void dropped(String channel) {
        requireNonNull(retired.get(channel)).accept(1);
    }

    /** Clocks differ, so the lag is at least zero. */
    private Optional<Duration> lag(EventMetadata event) {
        return DueTime.of(event)
                .map(time -> Duration.between(time, clock.instant()))
                .map(lag -> lag.isNegative() ? Duration.ZERO : lag);
    }
}
