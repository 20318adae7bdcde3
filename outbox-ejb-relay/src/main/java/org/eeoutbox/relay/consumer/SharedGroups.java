package org.eeoutbox.relay.consumer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.Mistake;

/** Finds channels of one deployment that read the same Kafka topic in the same group, and so each get only a part of it. */
final class SharedGroups {

    private record Membership(List<Optional<String>> cluster, String group, String topic) {}

    private SharedGroups() {}

    static List<Mistake> among(List<ConsumerPlan> plans) {
        Map<Membership, ConsumerPlan> readers = new HashMap<>();
        List<Mistake> mistakes = new ArrayList<>();
        for (ConsumerPlan plan : plans) {
            for (Membership membership :
                    plan.subscription().map(SharedGroups::memberships).orElse(List.of())) {
                ConsumerPlan other = readers.putIfAbsent(membership, plan);
                if (other != null
                        && !other.methods().keySet().equals(plan.methods().keySet())) {
                    mistakes.add(mistake(other, plan, membership));
                }
            }
        }
        return mistakes;
    }

    private static List<Membership> memberships(IncomingChannel incoming) {
        ChannelProperties source = incoming.properties();
        String group = source.value("group.id").orElse(null);
        // With assign-seek, SmallRye reads the listed partitions without joining the group.
        if (group == null || source.value("assign-seek").isPresent()) {
            return List.of();
        }
        List<Optional<String>> cluster =
                List.of(source.value("bootstrap.servers"), source.value("kafka-configuration"));
        List<String> topics = source.value("topics")
                .map(names -> List.of(names.split(",", -1)))
                .orElse(List.of(source.value("topic").orElse(incoming.name())));
        return topics.stream()
                .map(topic -> new Membership(cluster, group, topic.strip()))
                .toList();
    }

    private static Mistake mistake(ConsumerPlan first, ConsumerPlan second, Membership shared) {
        return new Mistake(
                "The channels '" + first.channel() + "' and '" + second.channel() + "' both read the topic '"
                        + shared.topic() + "' in the group '" + shared.group()
                        + "', so each gets only some of its events.",
                "Give one of them its own group, as with '"
                        + second.subscription().orElseThrow().properties().prefix()
                        + "group.id', or put all their consumers on one channel.",
                "because they read different clusters, set 'bootstrap.servers' on each channel");
    }
}
