package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SettingValue;
import org.eeoutbox.internal.consumer.AbortPolicy;

/**
 * The keys {@code outbox.consumer.<channel>.*} of one channel, read and checked once.
 *
 * @param concurrency empty if it is not set
 * @param timeout empty if calls may take any time
 */
public record ConsumerSettings(
        String channel,
        UnknownTypes unknownTypes,
        OnFailure onFailure,
        OptionalInt concurrency,
        Duration slowAfter,
        int spareThreads,
        Optional<Duration> timeout,
        int batchSize,
        AbortPolicy abortPolicy,
        ForeignFormat foreign) {

    /** What happens to an event that no consumer takes. */
    public enum UnknownTypes {
        /** The default: a local event is skipped only by an application that fires such events. */
        AUTO,
        /** A local event stays for another deployment, also if this one fires it. */
        KEEP,
        SKIP,
        FAIL
    }

    /** What happens to an event that keeps failing. */
    public enum OnFailure {
        RETRY,
        NACK,
        SKIP,
        PARK
    }

    /** Settings without batches. */
    public ConsumerSettings(
            String channel,
            UnknownTypes unknownTypes,
            OnFailure onFailure,
            OptionalInt concurrency,
            Duration slowAfter,
            int spareThreads,
            Optional<Duration> timeout) {
        this(
                channel,
                unknownTypes,
                onFailure,
                concurrency,
                slowAfter,
                spareThreads,
                timeout,
                1,
                new AbortPolicy(Setting.CONSUMER_ABORTED_TRANSACTION.key(channel), false),
                ForeignFormat.none(channel));
    }

    static ConsumerSettings read(ConfigReader config, String channel, OnFailure fallback) {
        SettingValue concurrency = config.get(Setting.CONSUMER_CONCURRENCY, channel);
        SettingValue timeout = config.get(Setting.CONSUMER_TIMEOUT, channel);
        return new ConsumerSettings(
                channel,
                config.get(Setting.CONSUMER_UNKNOWN_TYPES, channel)
                        .choice(UnknownTypes.class, "'auto', 'keep', 'skip' or 'fail'"),
                onFailure(config.get(Setting.CONSUMER_ON_FAILURE, channel), fallback),
                concurrency.isSet() ? OptionalInt.of(concurrency.number()) : OptionalInt.empty(),
                config.get(Setting.CONSUMER_SLOW_AFTER, channel).duration(),
                config.get(Setting.CONSUMER_SPARE_THREADS, channel).number(),
                timeout.is("off") || timeout.is("0") ? Optional.empty() : Optional.of(timeout.duration()),
                config.get(Setting.CONSUMER_BATCH_SIZE, channel).number(),
                AbortPolicy.read(config, Setting.CONSUMER_ABORTED_TRANSACTION.key(channel)),
                ForeignFormat.read(config, channel));
    }

    /** {@code quarantine} is the older spelling of {@code park}. */
    private static OnFailure onFailure(SettingValue value, OnFailure fallback) {
        if (!value.isSet()) {
            return fallback;
        }
        return value.is("quarantine")
                ? OnFailure.PARK
                : value.choice(OnFailure.class, "'retry', 'park', 'nack' or 'skip'");
    }

    static String key(String channel, String attribute) {
        return "outbox.consumer." + channel + "." + attribute;
    }

    /** The full key of one of this channel's attributes. */
    public String key(String attribute) {
        return key(channel, attribute);
    }

    /** Whether a broker's channel takes further events before it has acked one. */
    public boolean readsAhead() {
        return concurrency.isPresent() || parks() || batchSize > 1;
    }

    /** How many events a broker's channel processes at once. */
    public int eventsAtOnce() {
        return concurrency.orElse(1) * batchSize;
    }

    /** Whether a consumer's failed events are parked in its database. */
    public boolean parks() {
        return onFailure == OnFailure.PARK;
    }
}
