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
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.MappedEvent;

/** Finds consumers that name the wrong channel, or share a name. */
final class RouteChecks {

    private RouteChecks() {}

    /** Throws if all the event types of a local consumer are published to other channels. */
    static void requireEvents(
            ConsumerMethod method, EventSelector selector, Set<Class<?>> eventClasses, Config config) {
        TreeSet<String> channels = new TreeSet<>();
        for (EventSelector.Choice choice : selector.choices()) {
            String type = choice.type();
            var hierarchy = EventClasses.hierarchy(Types.raw(choice.javaType()));
            if (type == null
                    || method.payload().isAnnotationPresent(ConsumedEvent.class)
                    || hierarchy.stream().anyMatch(each -> each.isAnnotationPresent(ConsumedEvent.class))) {
                // Events without an @Outboxed class may come from Outbox.append, on any channel.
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
}
