package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SettingValue;
import org.eeoutbox.internal.consumer.AbortPolicy;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.EventNames;

/**
 * The keys {@code outbox.consumer.<channel>.*} of one channel, or else the general ones, read and checked once.
 *
 * @param concurrency empty if it is not set on a broker's channel that neither parks nor has batches, and so must not read ahead
 * @param timeout empty if calls may take any time
 * @param timeoutKey the key that has set the timeout, for messages
 */
public record ConsumerSettings(
        String channel,
        UnknownTypes unknownTypes,
        OnFailure onFailure,
        OptionalInt concurrency,
        Duration slowAfter,
        int spareThreads,
        Optional<Duration> timeout,
        String timeoutKey,
        int batchSize,
        AbortPolicy abortPolicy,
        ForeignFormat foreign,
        EventNames names) {

    /** What happens to an event whose type no consumer accepts. */
    public enum UnknownTypes {
        /** The default: a local event is skipped only by an application that fires such events. */
        AUTO,
        /** A local event is left for another deployment, even if this deployment fires such events. */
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

    /**
     * Reads and validates a channel's settings.
     *
     * @param fallback applies if the channel has no {@code on-failure} of its own
     */
    static ConsumerSettings read(ConfigReader config, String channel, OnFailure fallback, boolean local) {
        SettingValue concurrency = value(config, Setting.CONSUMER_CONCURRENCY, channel);
        SettingValue timeout = value(config, Setting.CONSUMER_TIMEOUT, channel);
        OnFailure onFailure = onFailure(config, channel).orElse(fallback);
        int batchSize = value(config, Setting.CONSUMER_BATCH_SIZE, channel).number();
        // The default must not make a broker's channel read ahead, which changes its order and its connector's
        // settings.
        boolean hasDefault = local || onFailure == OnFailure.PARK || batchSize > 1;
        return new ConsumerSettings(
                channel,
                value(config, Setting.CONSUMER_UNKNOWN_TYPES, channel)
                        .choice(UnknownTypes.class, "'auto', 'keep', 'skip' or 'fail'"),
                onFailure,
                concurrency.isSet() || hasDefault ? OptionalInt.of(concurrency.number()) : OptionalInt.empty(),
                value(config, Setting.CONSUMER_SLOW_AFTER, channel).duration(),
                value(config, Setting.CONSUMER_SPARE_THREADS, channel).number(),
                timeout.is("off") || timeout.is("0") ? Optional.empty() : Optional.of(timeout.duration()),
                timeout.key(),
                batchSize,
                AbortPolicy.read(config, Setting.CONSUMER_ABORTED_TRANSACTION.key(channel)),
                ForeignFormat.read(config, channel),
                EventNames.read(config));
    }

    /** Reads a setting for a channel, falling back to the key for all channels. */
    static SettingValue value(ConfigReader config, Setting setting, String channel) {
        SettingValue own = config.get(setting, channel);
        SettingValue general = config.get(setting, Setting.ALL_CHANNELS);
        return general.isSet() && !own.isSet() ? general : own;
    }

    /** Reads the channel's own {@code on-failure}, without falling back to the general key. */
    static Optional<OnFailure> onFailure(ConfigReader config, String channel) {
        SettingValue value = config.get(Setting.CONSUMER_ON_FAILURE, channel);
        return value.isSet() ? Optional.of(onFailure(value)) : Optional.empty();
    }

    /** Parses an {@code on-failure} value or its default. {@code quarantine} is the older spelling of {@code park}. */
    static OnFailure onFailure(SettingValue value) {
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

    /** Returns the text that identifies an event in log messages. */
    public String nameOf(Envelope event) {
        return names.of(event.metadata());
    }

    /** Whether a broker's channel receives further events before the current one is acked. */
    public boolean readsAhead() {
        return concurrency.isPresent();
    }

    /** How many calls the channel makes at once, apart from those on spare threads. */
    public int callsAtOnce() {
        return concurrency.orElse(1);
    }

    /** Whether the next call may be prepared while a method runs. Without spare threads or with retries in place, calls never overlap. */
    public boolean preparesCalls() {
        return eventsAtOnce() == 1 && readsAhead() && spareThreads > 0 && onFailure != OnFailure.RETRY;
    }

    /** How many events a broker's channel processes at once. */
    public int eventsAtOnce() {
        return callsAtOnce() * batchSize;
    }

    /**
     * Whether a slow consumer can be diverted, given the number of the channel's consumers. That needs spare threads,
     * since even a diverted consumer would otherwise block the others.
     */
    public boolean diverts(int consumers) {
        return parks() && consumers > 1 && spareThreads > 0;
    }

    /** Whether a consumer's failed events are parked in its database. */
    public boolean parks() {
        return onFailure == OnFailure.PARK;
    }
}
