package org.eeoutbox.relay.consumer;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.relay.Notice;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.EventClasses;
import org.eeoutbox.spi.KnownKeys;
import org.eeoutbox.spi.MappedEvent;

/** Finds consumers and settings that name the wrong channel. */
final class RouteChecks {

    private static final List<Setting> SETTINGS = Setting.below("outbox.consumer.<");

    private RouteChecks() {}

    /** Throws if all the event types of a local consumer are published to other channels. */
    static void requireEvents(
            ConsumerMethod method, EventSelector selector, Set<Class<?>> eventClasses, Config config) {
        TreeSet<String> channels = new TreeSet<>();
        for (EventSelector.Choice choice : selector.choices()) {
            String type = choice.type();
            var hierarchy = EventClasses.hierarchy(ConsumerMethod.raw(choice.javaType()));
            if (type == null
                    || method.payload().isAnnotationPresent(ConsumedEvent.class)
                    || hierarchy.stream().anyMatch(each -> each.isAnnotationPresent(ConsumedEvent.class))) {
                // Outbox.append can send these to any channel.
                return;
            }
            Stream.concat(hierarchy.stream(), eventClasses.stream())
                    .map(each -> each.getAnnotation(Outboxed.class))
                    .filter(Objects::nonNull)
                    .filter(each -> each.type().equals(type))
                    .forEach(each -> channels.add(Channels.of(each, config)));
            MappedEvent.all(config).stream()
                    .filter(each -> each.value("type").filter(type::equals).isPresent())
                    .forEach(each -> channels.add(Channels.of(each, config)));
        }
        if (!channels.isEmpty() && Collections.disjoint(channels, method.channels())) {
            throw method.problem(
                    "would receive nothing: " + method.payloadType().getTypeName() + " is published to '"
                            + String.join("', '", channels) + "'. Write @Incoming(\"" + channels.first()
                            + "\"), or change the event's channel. For messages from Outbox.append, put @ConsumedEvent on the parameter");
        }
    }

    /** Throws if two consumers without the inbox would share their parked events by accident. */
    static void requireDistinctNames(List<ConsumerMethod> methods) {
        Map<String, ConsumerMethod> first = new HashMap<>();
        for (ConsumerMethod method : methods) {
            ConsumerMethod other = first.putIfAbsent(method.consumerName(), method);
            if (other != null
                    && other.beanClass() != method.beanClass()
                    && (method.idempotentName().isEmpty()
                            || other.idempotentName().isEmpty())) {
                throw method.problem("would share the parked events of '" + method.consumerName() + "' with "
                        + other.name() + ". Rename one class, or give it an @Idempotent name");
            }
        }
    }

    /** A warning for each {@code outbox.consumer} key or environment variable that names none of these channels. */
    static List<Notice> unusedKeys(List<ConsumerPlan> plans, Config config) {
        List<String> channels = plans.stream().map(ConsumerPlan::channel).toList();
        List<String> used = plans.stream()
                .flatMap(RouteChecks::keys)
                .flatMap(key -> Stream.of(key, KnownKeys.variable(key)))
                .toList();
        return new ConfigReader(config)
                .keys().stream()
                        .filter(key -> !used.contains(key)
                                && SETTINGS.stream()
                                        .anyMatch(setting -> setting.matchesVariable(key)
                                                || (setting.matches(key) && !KnownKeys.isGuessed(config, key))))
                        .map(key -> Notice.of(ConsumerLog.UNUSED_KEY, key, channels))
                        .toList();
    }

    private static Stream<String> keys(ConsumerPlan plan) {
        return Stream.concat(
                SETTINGS.stream().map(setting -> setting.key(plan.channel())),
                plan.retries().consumers().keySet().stream()
                        .map(consumer -> RetrySettings.scope(plan.channel(), consumer))
                        .flatMap(scope -> RetrySettings.OF_ONE_CONSUMER.stream().map(setting -> setting.key(scope))));
    }
}
