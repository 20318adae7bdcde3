package org.eeoutbox.jpa.capture;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.spi.Channels;

/**
 * The configuration of capture, read and checked once.
 *
 * @param defaultChannel where events go that name no channel
 * @param channels every channel that an event may name
 * @param shards into how many parts each channel is divided
 * @param maxPayloadBytes the largest payload
 * @param schema what to do when tables are missing
 * @param retention how long rows are kept that nobody waits for
 * @param tables what the tables are called
 * @param mode how events are written
 */
record CaptureConfig(
        String defaultChannel,
        Set<String> channels,
        int shards,
        int maxPayloadBytes,
        Schema.Mode schema,
        RetentionPeriods retention,
        TableNames tables,
        EntityCapture.Mode mode) {

    static CaptureConfig read(Config config, Set<String> channelsOfTypes) {
        Set<String> channels = new TreeSet<>(channelsOfTypes);
        channels.addAll(Channels.configured(config));
        ConfigReader reader = new ConfigReader(config);
        return new CaptureConfig(
                Channels.defaultChannel(config),
                Set.copyOf(channels),
                reader.number("outbox.shards", 8, 1, 256),
                (int) reader.bytes("outbox.payload.max-bytes", 1_000_000, 1, Integer.MAX_VALUE),
                reader.choice(
                        "outbox.schema", Schema.Mode.VALIDATE, "'validate', 'await' or, for development, 'create'"),
                new RetentionPeriods(
                        reader.duration("outbox.retention", Duration.ofDays(1)),
                        reader.duration("outbox.audit.retention", Duration.ofDays(365)),
                        reader.duration("outbox.inbox.retention", Duration.ofDays(14)),
                        counterRetention(reader)),
                tables(config),
                reader.choice("outbox.capture", EntityCapture.Mode.ENTITY, "'entity' or 'sql'"));
    }

    /** The period must outlast every transaction. */
    private static Optional<Duration> counterRetention(ConfigReader reader) {
        String key = RetentionPeriods.COUNTERS_KEY;
        Duration longest = Duration.ofDays(36_500);
        return reader.text(key).isEmpty() || reader.isOff(key)
                ? Optional.empty()
                : Optional.of(reader.duration(key, longest, Duration.ofHours(1), longest));
    }

    private static TableNames tables(Config config) {
        return new TableNames(
                config.getOptionalValue(TableNames.SCHEMA_KEY, String.class).orElse(TableNames.DEFAULT.schema()),
                config.getOptionalValue(TableNames.PREFIX_KEY, String.class).orElse(TableNames.DEFAULT.prefix()));
    }
}
