package org.eeoutbox.relay.consumer;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eeoutbox.Outboxed;

/**
 * What CDI's discovery has shown of an application's consumers and event classes. Immutable.
 *
 * @param methods the declarations with {@code @Incoming}, of which one method may have several
 * @param eventClasses the classes that are marked {@link Outboxed}
 * @param injected those among them that the application injects an {@code Event} for
 * @param fired the marked classes that fit an injected {@code Event}, which may be of a supertype or a subtype
 * @param firesAnyClass whether the application injects an {@code Event<Object>}
 * @param convertsPayloads whether the application has a bean with which a connector may deliver its own classes
 */
public record ConsumerFacts(
        List<ConsumerMethod> methods,
        Set<Class<?>> eventClasses,
        Set<Class<?>> injected,
        List<EventKnowledge.Fired> fired,
        boolean firesAnyClass,
        boolean convertsPayloads) {

    /** Returns the sorted names of all channels that {@code @Incoming} methods read. */
    public Set<String> channels() {
        return methods.stream()
                .filter(each -> !each.yieldsToOneOf(methods))
                .flatMap(each -> each.channels().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns a channel's consumer methods, without bridges and overridden declarations. */
    List<ConsumerMethod> methodsOf(String channel) {
        return declarationsOf(channel).stream()
                .filter(each -> !each.yieldsToOneOf(methods))
                .toList();
    }

    List<ConsumerMethod> declarationsOf(String channel) {
        return methods.stream()
                .filter(each -> each.channels().contains(channel))
                .toList();
    }

    /**
     * Derives a channel's default consumer group, as {@code name.channel}. The name is the alphabetically first {@code
     * @Idempotent} name, which must stay stable anyway, or else the first class name.
     */
    String group(String channel) {
        return groupName(channel)
                        .orElseGet(() -> declarationsOf(channel).stream()
                                .map(each -> each.beanClass().getName())
                                .sorted()
                                .findFirst()
                                .orElseThrow())
                + "." + channel;
    }

    /**
     * Returns the {@code @Idempotent} name from which a channel's consumer group is derived. Overridden names count and
     * inherited ones do not, as in every release, because a different group would read the topic again.
     */
    Optional<String> groupName(String channel) {
        return declarationsOf(channel).stream()
                .flatMap(each -> each.declaredName().stream())
                .sorted()
                .findFirst();
    }

    boolean usesInbox(String channel) {
        return methodsOf(channel).stream()
                .anyMatch(each -> each.idempotentName().isPresent());
    }
}
