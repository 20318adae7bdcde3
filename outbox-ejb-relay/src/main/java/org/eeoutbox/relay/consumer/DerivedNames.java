package org.eeoutbox.relay.consumer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.relay.PendingLogMessage;

/**
 * Finds the Kafka groups, RabbitMQ queues and JMS subscriptions that are named after their consumers, and so change with them.
 *
 * <p>Only an {@code @Idempotent} beside the {@code @Incoming}, or on the class that declares that method, counts for
 * such a name, even if the method is overridden. If there is none, the first class name is used.
 */
record DerivedNames(ConsumerFacts facts, Config config) {

    private static final String GROUP = "group.id";
    private static final String QUEUE = "queue.name";
    private static final String SUBSCRIPTION = "subscription";

    /**
     * Returns the log messages that advise configuring a fixed name for a channel's derived group, queue or
     * subscription.
     */
    List<PendingLogMessage> advice(String channel, ChannelProperties source) {
        boolean afterClass = facts.groupName(channel).isEmpty();
        List<PendingLogMessage> notices = new ArrayList<>();
        for (String attribute : derivedAttributes(source)) {
            if (attribute.equals(GROUP)) {
                ConsumerLog message = afterClass ? ConsumerLog.DERIVED_GROUP : ConsumerLog.UNPINNED_GROUP;
                notices.add(PendingLogMessage.of(message, channel, source.prefix(), facts.group(channel)));
            } else {
                ConsumerLog message = afterClass ? ConsumerLog.DERIVED_QUEUE : ConsumerLog.UNPINNED_QUEUE;
                String kind = attribute.equals(QUEUE) ? "queue" : SUBSCRIPTION;
                notices.add(PendingLogMessage.of(
                        message, kind, channel, source.prefix() + attribute, facts.group(channel)));
            }
        }
        return notices;
    }

    /**
     * Throws if names are derived although that is not allowed. The error lists the configuration lines to add, for all
     * channels at once.
     */
    void check(List<ConsumerPlan> plans) {
        if (new ConfigReader(config).get(Setting.MESSAGING_DERIVED_NAMES).flag()) {
            return;
        }
        List<String> lines = new ArrayList<>();
        for (ConsumerPlan plan : plans) {
            plan.subscription()
                    .map(IncomingChannel::properties)
                    .ifPresent(source -> derivedAttributes(source)
                            .forEach(attribute ->
                                    lines.add(source.prefix() + attribute + "=" + facts.group(plan.channel()))));
        }
        if (!lines.isEmpty()) {
            throw new OutboxConfigurationException(
                    "Each consumer group, queue and subscription needs a fixed name, since one that is derived from the consumers"
                            + " changes with them. If this version adds, renames or removes a consumer, take the name that the previous one has logged at its start."
                            + " Otherwise add this to the configuration, which keeps the name:\n"
                            + String.join("\n", lines) + "\n");
        }
    }

    private List<String> derivedAttributes(ChannelProperties source) {
        ChannelProperties written = new ChannelProperties(config, source.prefix(), Map.of(), source.inherited());
        return Stream.of(GROUP, QUEUE, SUBSCRIPTION)
                .filter(each -> source.defaults().containsKey(each)
                        && written.value(each).isEmpty())
                .filter(each -> !each.equals(SUBSCRIPTION) || Declarations.isTopic(source))
                .toList();
    }
}
