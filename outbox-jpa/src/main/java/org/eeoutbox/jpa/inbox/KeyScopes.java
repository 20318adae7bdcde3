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
 * Finds the channels whose consumers have the same name but need separate inbox keys. Immutable.
 *
 * <p>Keys are separate if several beans override the same method for different channels, and an override merely
 * inherits its consumer name, since nobody chose to share that name. All other methods with the name share their keys,
 * as do the methods of one bean or one channel.
 *
 * <p>A separate key includes the channel, so renaming that channel makes its redelivered events count as new. The
 * console shows an event as processed once either bean has processed it.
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

    /** Merges the given channels, and every group that contains one of them, into a single group. */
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

    /** Returns the key scope of a consumer method, which is the same for all of the method's channels. */
    KeyScope of(String consumer, Collection<String> channels) {
        return channels.isEmpty()
                ? KeyScope.SHARED
                : of(consumer, channels.iterator().next());
    }
}
