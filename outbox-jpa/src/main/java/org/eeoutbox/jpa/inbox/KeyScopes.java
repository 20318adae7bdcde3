package org.eeoutbox.jpa.inbox;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the channels whose consumers have one name but must not share their duplicates. Immutable.
 *
 * <p>That is so if several beans have one method for different channels, and an override has only inherited its name: nobody has
 * chosen to share it. All other methods with that name do share their keys, and so do those of one bean or one channel.
 */
@NullMarked
final class KeyScopes {

    private record Reader(String consumer, String channel) {}

    private final Map<Reader, KeyScope> scopes = new HashMap<>();

    KeyScopes(Collection<ConsumerSignature> methods) {
        methods.stream()
                .filter(each ->
                        !each.channels().isEmpty() && each.idempotentName().isPresent())
                .collect(groupingBy(each -> each.idempotentName().orElseThrow()))
                .forEach(this::add);
    }

    private void add(String consumer, List<ConsumerSignature> methods) {
        if (methods.stream().noneMatch(ConsumerSignature::inheritsName)) {
            return;
        }
        Set<String> shared = new TreeSet<>();
        Map<Class<?>, Set<String>> byBean = new HashMap<>();
        for (ConsumerSignature method : methods) {
            byBean.computeIfAbsent(method.beanClass(), bean -> new TreeSet<>()).addAll(method.channels());
            if (!method.inheritsName() || methods.stream().noneMatch(other -> areSiblings(method, other))) {
                shared.addAll(method.channels());
            }
        }
        List<Set<String>> groups = new ArrayList<>();
        byBean.values().forEach(channels -> merge(groups, channels));
        if (!shared.isEmpty()) {
            merge(groups, shared);
        }
        for (Set<String> group : groups) {
            KeyScope scope = new KeyScope(Collections.min(group), groups.size() > 1);
            group.forEach(channel -> scopes.put(new Reader(consumer, channel), scope));
        }
    }

    private static boolean areSiblings(ConsumerSignature one, ConsumerSignature other) {
        return !Collections.disjoint(one.declarations(), other.declarations())
                && Collections.disjoint(one.channels(), other.channels());
    }

    /** Replaces the groups that have one of the channels with their union. */
    private static void merge(List<Set<String>> groups, Set<String> channels) {
        List<Set<String>> touched = groups.stream()
                .filter(group -> !Collections.disjoint(group, channels))
                .toList();
        Set<String> union = new TreeSet<>(channels);
        touched.forEach(union::addAll);
        groups.removeAll(touched);
        groups.add(union);
    }

    KeyScope of(String consumer, String channel) {
        return scopes.getOrDefault(new Reader(consumer, channel), KeyScope.SHARED);
    }

    /** A method's channels all have the same scope. */
    KeyScope of(String consumer, Collection<String> channels) {
        return channels.isEmpty()
                ? KeyScope.SHARED
                : of(consumer, channels.iterator().next());
    }
}
