package org.eeoutbox.relay.channel;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.messaging.IgnoredKey;
import org.eeoutbox.relay.messaging.KeyAudit;
import org.eeoutbox.relay.messaging.LostConnectors;
import org.eeoutbox.spi.Channels;
import org.jspecify.annotations.NullMarked;

/** Compares the keys under {@code mp.messaging} with the application's channels. */
@NullMarked
record KeyChecks(DeploymentFacts facts) {

    private static final String STRICT = Setting.MESSAGING_STRICT.key();

    LostConnectors lostConnectors() {
        return new LostConnectors(facts.config(), names());
    }

    /**
     * Logs the keys that have no effect in a refined plan.
     *
     * @param wholeApplication false in the test kit, where a test may leave out the beans that use a channel
     * @return those keys
     * @throws OutboxConfigurationException instead, if the application asks for that
     */
    List<IgnoredKey> report(DeploymentPlan plan, boolean wholeApplication) {
        boolean strict =
                new ConfigReader(facts.config()).get(Setting.MESSAGING_STRICT).flag();
        List<IgnoredKey> ignored = KeyAudit.run(facts.config(), channels(plan), ChannelReader.bindings()).stream()
                .filter(each -> wholeApplication || each.kind() != IgnoredKey.Kind.CHANNEL)
                .toList();
        if (strict && !ignored.isEmpty()) {
            throw new OutboxConfigurationException(
                    ignored.stream().map(IgnoredKey::message).collect(Collectors.joining(" ")) + " The deployment fails"
                            + " because '" + STRICT + "' is set. Correct or remove each key.");
        }
        for (IgnoredKey each : ignored) {
            (each.kind() == IgnoredKey.Kind.SECURITY ? RelayLog.IGNORED_SECURITY_KEY : RelayLog.IGNORED_KEY)
                    .log(each.message());
        }
        return ignored;
    }

    private KeyAudit.Channels channels(DeploymentPlan plan) {
        return new KeyAudit.Channels(
                plan.channels().values().stream()
                        .flatMap(each -> each.attributes(facts.config()))
                        .toList(),
                plan.channels().values().stream()
                        .filter(ChannelPlan::isLocal)
                        .map(ChannelPlan::name)
                        .collect(Collectors.toSet()),
                names());
    }

    private Set<String> names() {
        Set<String> names = new TreeSet<>(Channels.configured(facts.config()));
        facts.events().forEach(event -> names.add(Channels.of(event, facts.config())));
        facts.eventsOfOtherWars().forEach(event -> names.add(Channels.of(event, facts.config())));
        names.addAll(facts.consumers().channels());
        names.addAll(facts.users().keySet());
        return names;
    }
}
