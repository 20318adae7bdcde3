package org.eeoutbox.testing.junit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.spi.broker.DestinationTemplate;

/**
 * The topics, queues and exchanges of the channels that have a connector, under keys such as {@code outgoing.orders}. A test
 * does not run with the profile of production, so a profile that differs has its own key, such as {@code %prod.outgoing.orders}.
 */
record ContractDestinations(Config config) {

    private static final String OUTGOING = "outgoing.";
    private static final String NO_PROFILE = "";
    private static final List<String> NAMES =
            List.of(DestinationTemplate.ATTRIBUTE, "topic", "topics", "destination", "address", "exchange.name");
    private static final List<String> ROUTING_KEYS = List.of("routing-key", "default-routing-key", "routing-keys");

    Map<String, Set<String>> of(Collection<String> outgoing, Collection<String> incoming) {
        Map<String, Set<String>> all = new TreeMap<>();
        outgoing.forEach(channel -> add(all, OUTGOING + channel, profile -> outgoing(profile, channel)));
        incoming.forEach(channel ->
                add(all, "incoming." + channel, profile -> names(profile, MessagingKeys.incoming(channel), channel)));
        return all;
    }

    private void add(Map<String, Set<String>> all, String key, Function<String, Set<String>> inProfile) {
        Set<String> plain = inProfile.apply(NO_PROFILE);
        if (!plain.isEmpty()) {
            all.put(key, plain);
        }
        for (String profile : profiles()) {
            Set<String> names = inProfile.apply(profile);
            if (!names.equals(plain)) {
                all.put(profile + key, names);
            }
        }
    }

    /** Each as a prefix, such as {@code %prod.}. */
    private Set<String> profiles() {
        Set<String> profiles = new TreeSet<>();
        for (ConfigKeys.Definition each : new ConfigKeys(config).definitions()) {
            if (!each.profile().isEmpty() && each.key().text().startsWith("mp.messaging.")) {
                profiles.add(each.profile());
            }
        }
        return profiles;
    }

    static String profileOf(String key) {
        return key.startsWith("%") ? key.substring(0, key.indexOf('.') + 1) : NO_PROFILE;
    }

    /** The loopback reads what the channel writes, unless it has a destination of its own. */
    private Set<String> outgoing(String profile, String channel) {
        Set<String> names = names(profile, MessagingKeys.channel(channel), channel);
        if (!names.isEmpty()) {
            values(profile, MessagingKeys.incoming(channel + ChannelProperties.LOOPBACK), NAMES)
                    .forEach(names::add);
        }
        return names;
    }

    private Set<String> names(String profile, String prefix, String channel) {
        Set<String> names = new TreeSet<>();
        if (value(profile, prefix, ChannelProperties.CONNECTOR).isPresent()) {
            List<String> given = values(profile, prefix, NAMES).toList();
            // In JMS, a queue and a topic can have the same name.
            String kind = value(profile, prefix, "destination-type")
                            .filter("topic"::equalsIgnoreCase)
                            .isPresent()
                    ? " (topic)"
                    : "";
            (given.isEmpty() ? List.of(channel) : given).forEach(name -> names.add(name + kind));
            values(profile, prefix, ROUTING_KEYS).forEach(key -> names.add("routing key " + key));
        }
        return names;
    }

    private Stream<String> values(String profile, String prefix, List<String> attributes) {
        return attributes.stream()
                .flatMap(attribute -> value(profile, prefix, attribute).stream())
                .flatMap(list -> Stream.of(list.split(",")))
                .map(String::strip);
    }

    private Optional<String> value(String profile, String prefix, String attribute) {
        Optional<String> ofProfile = profile.equals(NO_PROFILE)
                ? Optional.empty()
                : new ConfigKeys(config).raw(profile + prefix + attribute);
        if (ofProfile.isPresent()) {
            return ofProfile.map(String::strip).filter(text -> !text.isEmpty());
        }
        return new ChannelProperties(config, prefix, Map.of()).value(attribute);
    }

    /** A channel may get its first connector, and an incoming one may read more. */
    static List<String> problems(Map<String, Set<String>> recorded, Map<String, Set<String>> current) {
        Set<String> keys = new TreeSet<>(recorded.keySet());
        keys.addAll(current.keySet());
        List<String> problems = new ArrayList<>();
        for (String key : keys) {
            String profile = profileOf(key);
            String plain = key.substring(profile.length());
            Set<String> before = recorded.getOrDefault(key, recorded.getOrDefault(plain, Set.of()));
            Set<String> now = current.getOrDefault(key, current.getOrDefault(plain, Set.of()));
            boolean outgoing = plain.startsWith(OUTGOING);
            if (!before.isEmpty() && !(outgoing ? now.equals(before) : now.containsAll(before))) {
                problems.add(
                        "The destination of '" + profile + "mp.messaging." + plain + "' was "
                                + ContractChanges.quoted(before) + " and is now "
                                + (now.isEmpty() ? "gone, with the connector" : ContractChanges.quoted(now))
                                + (outgoing
                                        ? ". Consumers of the old one would get no more events, and those that move would miss"
                                                + " what is left there."
                                        : ". Events that are left in the old one would never be processed.")
                                + " Restore it, or stop publishing until the old one is drained and move all consumers with it.");
            }
        }
        return problems;
    }
}
