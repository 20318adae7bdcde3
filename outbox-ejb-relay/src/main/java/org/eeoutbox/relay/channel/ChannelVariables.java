package org.eeoutbox.relay.channel;

import static org.eeoutbox.internal.config.ChannelProperties.CONNECTOR;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SharedKafkaLogin;
import org.eeoutbox.internal.config.UnsetVariables;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.IncomingChannel;
import org.eeoutbox.spi.Channels;
import org.jspecify.annotations.NullMarked;

/** Finds unset variables in the messaging keys that a node uses. The plan may have problems, which such a variable often causes. */
@NullMarked
record ChannelVariables(DeploymentFacts facts, DeploymentPlan plan) {

    private static final String SERVERS = "bootstrap.servers";

    /** Returns a mistake for each affected key, by that key. */
    Map<String, Mistake> unset() {
        List<ChannelProperties> channels =
                usedChannels().stream().filter(ChannelProperties::isEnabled).toList();
        return new UnsetVariables(facts.config())
                .in(key -> Stream.of("mp.messaging.*", "kafka.*", "amqp-*").anyMatch(key::matches)
                        && channels.stream().anyMatch(channel -> reads(channel, key)));
    }

    private List<ChannelProperties> usedChannels() {
        List<ChannelProperties> used = new ArrayList<>();
        Set<String> outgoing = new TreeSet<>();
        boolean relays = plan.mode() == RelayMode.POLLING;
        if (relays) {
            facts.eventsOfOthers().forEach(event -> outgoing.add(Channels.of(event, facts.config())));
            outgoing.removeAll(facts.users().keySet());
        }
        for (ChannelPlan channel : plan.channels().values()) {
            boolean faulty = channel.problem().isPresent();
            // A loopback channel inherits from the outgoing one, also on a node without a relay.
            if (faulty || channel.outgoing().isPresent() || plan.subscriptions().containsKey(channel.name())) {
                outgoing.add(channel.name());
            }
            if (faulty || channel.isLocal()) {
                used.add(properties(MessagingKeys.incoming(channel.name())));
            }
            channel.untyped().ifPresent(used::add);
            channel.consumers()
                    .flatMap(ConsumerPlan::incoming)
                    .map(IncomingChannel::properties)
                    .ifPresent(used::add);
        }
        outgoing.forEach(name -> used.add(properties(MessagingKeys.channel(name))));
        return used;
    }

    private ChannelProperties properties(String prefix) {
        return new ChannelProperties(facts.config(), prefix, Map.of());
    }

    private boolean reads(ChannelProperties channel, ConfigKey key) {
        String connector = channel.value(CONNECTOR).orElse("");
        if (connector.isEmpty()) {
            // Its attributes may wait for a connector that only another profile sets.
            return key.is(channel.prefix() + CONNECTOR)
                    || key.is(channel.prefix().replace("\"", "") + CONNECTOR);
        }
        if (channel.ownPrefixes().stream().anyMatch(prefix -> key.after(prefix).isPresent())) {
            return true;
        }
        List<String> shared = new ArrayList<>(channel.sharedPrefixes());
        if (connector.contains("amqp")) {
            shared.add("amqp-");
        }
        return shared.stream()
                        .flatMap(prefix -> key.after(prefix).stream())
                        .anyMatch(attribute -> !overrides(channel, attribute.meant(), key))
                || (connector.contains("kafka") && isSharedWithKafka(key) && !overrides(channel, SERVERS, key));
    }

    /** Whether the channel takes an attribute from a more specific key than the shared one. */
    private boolean overrides(ChannelProperties channel, String attribute, ConfigKey shared) {
        String effective = channel.key(attribute);
        return channel.inherited().containsKey(attribute)
                || (!shared.is(effective)
                        && new ConfigReader(facts.config()).text(effective).isPresent());
    }

    private boolean isSharedWithKafka(ConfigKey key) {
        return key.is("kafka." + SERVERS)
                || (SharedKafkaLogin.isLoginKey(key)
                        && new ConfigReader(facts.config())
                                .get(Setting.KAFKA_SHARED_LOGIN)
                                .flag());
    }
}
