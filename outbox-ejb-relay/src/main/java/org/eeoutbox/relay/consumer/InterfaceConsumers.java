package org.eeoutbox.relay.consumer;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.reflect.EventClasses;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the methods that have {@code @Incoming} only in an interface. As in Reactive Messaging, they receive nothing, since a
 * bean may implement the interface only to delegate to the consumer. Not thread-safe.
 */
@NullMarked
final class InterfaceConsumers {

    /** The methods of interfaces, each with the first bean whose implementation is no consumer. */
    private final Map<Method, Class<?>> ignored = new LinkedHashMap<>();

    private final Set<Method> consumed = new HashSet<>();

    /** Takes the class of each enabled bean, and warns of its methods that receive nothing. */
    void add(Class<?> bean) {
        EventClasses.hierarchy(bean).stream()
                .filter(Class::isInterface)
                .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                .filter(each -> Stream.of(each.getAnnotations()).anyMatch(ConsumerSignature::isIncoming))
                .forEach(each -> add(bean, each));
    }

    private void add(Class<?> bean, Method declared) {
        if (ConsumerSignature.of(bean, declared).channels().isEmpty()) {
            ignored.putIfAbsent(declared, bean);
            ConsumerLog.ONLY_ON_INTERFACE.log(
                    null,
                    bean.getName(),
                    declared.getName(),
                    declared.getDeclaringClass().getName());
        } else {
            consumed.add(declared);
        }
    }

    /** Throws if a method of this channel has implementations, and none of them is a consumer. The channel must have other consumers. */
    void requireConsumed(String channel) {
        ignored.forEach((declared, bean) -> {
            boolean ofChannel = Stream.of(declared.getAnnotations())
                    .anyMatch(each -> ConsumerSignature.channels(each).contains(channel));
            if (ofChannel && !consumed.contains(declared)) {
                throw new OutboxConfigurationException("The method " + bean.getName() + "." + declared.getName()
                        + " has @Incoming only in the interface "
                        + declared.getDeclaringClass().getName()
                        + ", so the events of channel '" + channel + "' would be settled without it."
                        + " Put it on the bean's method, or remove it from the interface.");
            }
        });
    }
}
