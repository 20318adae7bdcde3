package org.eeoutbox.jpa.capture;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SettingValue;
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
        SettingValue counters = reader.get(Setting.AGGREGATE_RETENTION);
        return new CaptureConfig(
                Channels.defaultChannel(config),
                Set.copyOf(channels),
                reader.get(Setting.SHARDS).number(),
                (int) reader.get(Setting.PAYLOAD_MAX_BYTES).bytes(),
                reader.get(Setting.SCHEMA)
                        .choice(Schema.Mode.class, "'validate', 'await' or, for development, 'create'"),
                new RetentionPeriods(
                        reader.get(Setting.RETENTION).duration(),
                        reader.get(Setting.AUDIT_RETENTION).duration(),
                        reader.get(Setting.INBOX_RETENTION).duration(),
                        counters.is("off") ? Optional.empty() : Optional.of(counters.duration())),
                tables(config),
                reader.get(Setting.CAPTURE).choice(EntityCapture.Mode.class, "'entity' or 'sql'"));
    }

    CaptureConfig withoutChannels(Set<String> removed) {
        Set<String> rest = new TreeSet<>(channels);
        rest.removeAll(removed);
        return new CaptureConfig(
                defaultChannel, Set.copyOf(rest), shards, maxPayloadBytes, schema, retention, tables, mode);
    }

    private static TableNames tables(Config config) {
        return new TableNames(
                config.getOptionalValue(TableNames.SCHEMA_KEY, String.class).orElse(TableNames.DEFAULT.schema()),
                config.getOptionalValue(TableNames.PREFIX_KEY, String.class).orElse(TableNames.DEFAULT.prefix()));
    }
}
