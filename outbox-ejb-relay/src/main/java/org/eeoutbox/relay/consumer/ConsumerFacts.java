package org.eeoutbox.relay.consumer;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.Outboxed;

/**
 * What CDI's discovery has shown of an application's consumers and event classes. Immutable.
 *
 * @param methods the {@code @Incoming} methods
 * @param eventClasses the classes that are marked {@link Outboxed}
 * @param injected those among them that the application injects an {@code Event} for
 * @param fired the marked classes that fit an injected {@code Event}, which may be of a supertype or a subtype
 * @param convertsPayloads whether the application has a bean with which a connector may deliver its own classes
 */
public record ConsumerFacts(
        List<ConsumerMethod> methods,
        Set<Class<?>> eventClasses,
        Set<Class<?>> injected,
        List<EventKnowledge.Fired> fired,
        boolean convertsPayloads) {

    /** The channels that the methods name, sorted. */
    public Set<String> channels() {
        return methods.stream()
                .flatMap(each -> each.channels().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    List<ConsumerMethod> methodsOf(String channel) {
        return methods.stream()
                .filter(each -> each.channels().contains(channel))
                .toList();
    }

    /** The first {@code @Idempotent} name, which must not change anyway, or else the first class; then the channel. */
    String group(String channel) {
        List<ConsumerMethod> all = methodsOf(channel);
        return Stream.concat(
                                all.stream()
                                        .flatMap(each -> each.idempotentName().stream())
                                        .sorted(),
                                all.stream()
                                        .map(each -> each.beanClass().getName())
                                        .sorted())
                        .findFirst()
                        .orElseThrow()
                + "." + channel;
    }

    boolean usesInbox(String channel) {
        return methodsOf(channel).stream()
                .anyMatch(each -> each.idempotentName().isPresent());
    }
}
