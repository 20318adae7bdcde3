package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.eeoutbox.internal.config.ConfigReader;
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

    /** What follows the channel's name in a key. */
    static final List<String> ATTRIBUTES = List.of(
            "unknown-types",
            "on-failure",
            "concurrency",
            "slow-after",
            "spare-threads",
            "timeout",
            "batch-size",
            AbortPolicy.ATTRIBUTE,
            ForeignFormat.ID_HEADER,
            ForeignFormat.TYPE_HEADER,
            ForeignFormat.CONNECT_JSON);

    private static final int MAX_THREADS = 256;
    private static final int MAX_BATCH_SIZE = 1_000;
    private static final Duration SHORTEST = Duration.ofMillis(10);
    private static final Duration LONGEST = Duration.ofDays(1);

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
                new AbortPolicy(key(channel, AbortPolicy.ATTRIBUTE), false),
                ForeignFormat.none(channel));
    }

    static ConsumerSettings read(ConfigReader config, String channel, OnFailure fallback) {
        int concurrency = config.number(key(channel, "concurrency"), 0, 1, MAX_THREADS);
        String timeout = key(channel, "timeout");
        boolean unlimited =
                config.isOff(timeout) || config.text(timeout).orElse("0").equals("0");
        return new ConsumerSettings(
                channel,
                config.choice(key(channel, "unknown-types"), UnknownTypes.AUTO, "'auto', 'keep', 'skip' or 'fail'"),
                onFailure(config, key(channel, "on-failure"), fallback),
                concurrency == 0 ? OptionalInt.empty() : OptionalInt.of(concurrency),
                config.duration(key(channel, "slow-after"), Duration.ofSeconds(5), SHORTEST, LONGEST),
                config.number(key(channel, "spare-threads"), 8, 0, MAX_THREADS),
                unlimited ? Optional.empty() : Optional.of(config.duration(timeout, LONGEST, SHORTEST, LONGEST)),
                config.number(key(channel, "batch-size"), 1, 1, MAX_BATCH_SIZE),
                AbortPolicy.read(config, key(channel, AbortPolicy.ATTRIBUTE)),
                ForeignFormat.read(config, channel));
    }

    /** {@code quarantine} is the older spelling of {@code park}. */
    private static OnFailure onFailure(ConfigReader config, String key, OnFailure fallback) {
        return config.text(key).filter("quarantine"::equalsIgnoreCase).isPresent()
                ? OnFailure.PARK
                : config.choice(key, fallback, "'retry', 'park', 'nack' or 'skip'");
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
