package org.eeoutbox.relay.channel;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.KafkaHostVerification;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.config.OwnKeys;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.Spelling;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerMistakes;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.RetrySettings;
import org.eeoutbox.relay.messaging.IgnoredKey;
import org.eeoutbox.relay.messaging.KeyAudit;
import org.eeoutbox.spi.Channels;
import org.jspecify.annotations.NullMarked;

/** Lists what a plan reads, and reports the configured keys that are left over, mistaken or unsafe. */
@NullMarked
record KeyChecks(DeploymentFacts facts) {

    /** A connector in shared settings is for a channel whose name is close to a local one's. */
    private static final LogMessage SIMILAR_CHANNEL =
            () -> new LogMessage.Definition("org.eeoutbox.relay", 382, Level.ERROR, "%s");

    private static final LogMessage UNVERIFIED_HOSTS = () -> new LogMessage.Definition(
            "org.eeoutbox.relay",
            344,
            Level.WARNING,
            "'%s' is empty, so TLS does not verify the brokers' host names for %s. Any server with a trusted certificate could pose as a broker. To verify them, remove the key or set it to 'https'.");

    private static final String STRICT = Setting.MESSAGING_STRICT.key();

    KeyAudit audit() {
        return new KeyAudit(facts.config(), channelNames());
    }

    private Set<String> channelNames() {
        Set<String> names = new TreeSet<>(Channels.configured(facts.config()));
        facts.events().forEach(event -> names.add(Channels.of(event, facts.config())));
        facts.eventsOfOthers().forEach(event -> names.add(Channels.of(event, facts.config())));
        names.addAll(facts.consumers().channels());
        names.addAll(facts.users().keySet());
        return names;
    }

    /**
     * Refuses or logs the mistakes in a plan, which need not be refined.
     *
     * @param connects false in the test kit, which needs none of the variables that production gives the connectors
     */
    void reportMistakes(DeploymentPlan plan, boolean connects) {
        List<Mistake> mistakes = new ArrayList<>();
        if (connects) {
            mistakes.addAll(new ChannelVariables(facts, plan).unset().values());
        }
        mistakes.addAll(new ConsumerMistakes(facts.consumers(), facts.config()).in(plan.consumers()));
        Mistake.refuse(mistakes);
    }

    /**
     * Reports the keys that have no effect in a refined plan.
     *
     * @param wholeApplication false in the test kit, where a test may leave out the beans that use a channel
     * @return those under {@code mp.messaging}
     * @throws OutboxConfigurationException for an evident misspelling or an ignored security key, and for any such key if the application asks for that
     */
    List<IgnoredKey> report(DeploymentPlan plan, boolean wholeApplication) {
        OwnKeys own = new OwnKeys(new ConfigKeys(facts.config()), ApplicationLoader.of(KeyChecks.class));
        Problems refused = new Problems();
        if (wholeApplication) {
            misspeltChannels(plan, own).forEach(refused::add);
        }
        logUnreadSettings(plan);
        List<ChannelProperties> connected = plan.channels().values().stream()
                .flatMap(each -> each.attributes(facts.config()))
                .toList();
        List<String> local = plan.channels().values().stream()
                .filter(ChannelPlan::isLocal)
                .map(ChannelPlan::name)
                .toList();
        boolean strict =
                new ConfigReader(facts.config()).get(Setting.MESSAGING_STRICT).flag();
        List<IgnoredKey> ignored = audit().ignored(connected, local, ChannelReader.bindings()).stream()
                .filter(each -> wholeApplication || each.kind() != IgnoredKey.Kind.CHANNEL)
                .toList();
        if (strict && !ignored.isEmpty()) {
            throw new OutboxConfigurationException(
                    ignored.stream().map(IgnoredKey::message).collect(Collectors.joining(" ")) + " The deployment fails"
                            + " because '" + STRICT + "' is set. Correct or remove each key.");
        }
        for (IgnoredKey each : ignored) {
            // A test may leave out the beans of a channel with a similar name.
            if (wholeApplication && each.isRefused(own)) {
                refused.add(each.message() + " Correct or remove the key."
                        + (each.kind() == IgnoredKey.Kind.SECURITY
                                ? " The connection could be unencrypted or unauthenticated."
                                : ""));
            }
        }
        refused.throwIfAny();
        if (wholeApplication) {
            warnOfUnverifiedHosts(connected);
        }
        for (IgnoredKey each : ignored) {
            if (wholeApplication && new ChannelVariables(facts, plan).unset().containsKey(each.key())) {
                continue; // It has been logged as a mistake.
            }
            LogMessage log =
                    switch (each.kind()) {
                        case SECURITY -> RelayLog.IGNORED_SECURITY_KEY;
                        case CONNECTOR -> SIMILAR_CHANNEL;
                        case SETTING, CHANNEL -> RelayLog.IGNORED_KEY;
                    };
            log.log(each.message());
        }
        return ignored;
    }

    private static void warnOfUnverifiedHosts(List<ChannelProperties> connected) {
        List<String> unverified = connected.stream()
                .filter(channel -> channel.isEnabled() && KafkaHostVerification.isDisabledOn(channel))
                .map(channel -> channel.prefix() + "*")
                .toList();
        if (!unverified.isEmpty()) {
            UNVERIFIED_HOSTS.log(KafkaHostVerification.ATTRIBUTE, unverified);
        }
    }

    /** Describes the {@code outbox.} keys of the application's own files in which a channel's name has a typo. */
    private List<String> misspeltChannels(DeploymentPlan plan, OwnKeys own) {
        Map<Setting, Collection<String>> readFor = new LinkedHashMap<>();
        Setting.below("outbox.consumer.<")
                .forEach(each -> readFor.put(each, RetrySettings.scopes(each, plan.consumers())));
        Setting.below("outbox.channel.<").forEach(each -> readFor.put(each, plan.relayed()));
        ConfigKeys keys = new ConfigKeys(facts.config());
        Set<String> channels = channelNames();
        List<String> problems = new ArrayList<>();
        readFor.forEach((setting, names) -> {
            for (ConfigKey key : keys.unread(setting, names)) {
                String written = setting.nameIn(key.text()).orElse("");
                if (own.contains(key.text()) && !channels.contains(written)) {
                    names.stream()
                            .filter(name -> Spelling.isTypoOf(written, name))
                            .findFirst()
                            .ifPresent(name -> problems.add(
                                    "'" + key.text() + "' has no effect, since the application has no '" + written
                                            + "'. Write '" + setting.key(name) + "' instead, or remove the key."));
                }
            }
        });
        return problems;
    }

    private void logUnreadSettings(DeploymentPlan plan) {
        ConfigKeys keys = new ConfigKeys(facts.config());
        List<String> consumed =
                plan.consumers().stream().map(ConsumerPlan::channel).toList();
        for (Setting setting : Setting.below("outbox.consumer.<")) {
            keys.unread(setting, RetrySettings.scopes(setting, plan.consumers()))
                    .forEach(key -> ConsumerLog.UNUSED_KEY.log(key.text(), consumed));
        }
        ConfigReader reader = new ConfigReader(facts.config());
        List<String> general = Setting.general().stream()
                .map(setting -> setting.key(Setting.ALL_CHANNELS))
                .filter(key -> reader.text(key).isPresent())
                .toList();
        Set<String> uncalled = new TreeSet<>(facts.consumers().channels());
        uncalled.removeAll(consumed);
        if (!general.isEmpty() && !uncalled.isEmpty()) {
            ConsumerLog.NOT_CALLED.log(general, uncalled);
        }
        Set<String> relayed = new TreeSet<>(plan.relayed());
        Set<String> known = new TreeSet<>(relayed);
        for (Setting setting : Setting.below("outbox.channel.<")) {
            for (ConfigKey key : keys.unread(setting, known)) {
                if (plan.relay().isPresent() && !key.isVariable()) {
                    RelayLog.CHANNEL_SETTING.log("The key '" + key.text()
                            + "' names no channel of the relay and has no effect; the channels are " + relayed + ".");
                }
            }
        }
    }
}
