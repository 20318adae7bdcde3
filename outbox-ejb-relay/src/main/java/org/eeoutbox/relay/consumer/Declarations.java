package org.eeoutbox.relay.consumer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.MessagingKeys;

/**
 * Lists the event classes and consumer groups that must stay stable across deployments, for the test kit's contract
 * check. Immutable.
 */
public record Declarations(List<ConsumerPlan> plans, ConsumerFacts facts, Config config) {

    /** Returns the {@code @Outboxed} classes for which the application injects an {@code Event}. */
    public Set<Class<?>> fired() {
        return facts.fired().stream().map(EventKnowledge.Fired::marked).collect(Collectors.toSet());
    }

    /**
     * The names under which brokers keep each channel's progress: a consumer group, a queue or a durable subscription.
     * Those of inactive profiles are included, since a test does not run with the profile of production.
     */
    public Map<String, Set<String>> groups() {
        Map<String, Set<String>> groups = new TreeMap<>();
        for (String channel : facts.channels()) {
            Optional<ConsumerPlan> plan = plans.stream()
                    .filter(each -> each.channel().equals(channel))
                    .findFirst();
            Set<String> names = new TreeSet<>(
                    inProfiles("incoming", channel, "(-loopback)?\"?\\.(group\\.id|queue\\.name|subscription)"));
            group(plan.flatMap(ConsumerPlan::incoming)
                            .map(IncomingChannel::properties)
                            .orElseGet(() -> new ChannelProperties(config, MessagingKeys.incoming(channel), Map.of())))
                    .ifPresent(names::add);
            boolean local = plan.filter(each -> each.incoming().isEmpty()).isPresent();
            if (local
                    && names.isEmpty()
                    && !inProfiles("outgoing", channel, "\"?\\.connector").isEmpty()) {
                names.add(facts.group(channel));
            }
            if (!names.isEmpty()) {
                groups.put(channel, names);
            }
        }
        return groups;
    }

    /** Whether a JMS channel reads a topic. A queue has no subscription, even though that attribute has a default. */
    static boolean isTopic(ChannelProperties incoming) {
        return incoming.value("destination-type")
                .filter(type -> type.matches("(?i).*topic"))
                .isPresent();
    }

    private static Optional<String> group(ChannelProperties incoming) {
        return incoming.value("group.id")
                .or(() -> incoming.value("queue.name"))
                .or(() -> incoming.value("subscription").filter(name -> isTopic(incoming)));
    }

    private Set<String> inProfiles(String direction, String channel, String rest) {
        Pattern key = Pattern.compile("mp\\.messaging\\." + direction + "\\.\"?" + Pattern.quote(channel) + rest);
        return new ConfigKeys(config)
                .definitions().stream()
                        .filter(each -> !each.profile().isEmpty()
                                && key.matcher(each.key().text()).matches())
                        .map(each -> each.value().strip())
                        .filter(value -> !value.isEmpty())
                        .collect(Collectors.toSet());
    }
}
