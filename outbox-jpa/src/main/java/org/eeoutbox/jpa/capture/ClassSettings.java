package org.eeoutbox.jpa.capture;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.config.Setting;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that event classes have what they need, such as a key or a format. A class that the application uses fails the
 * deployment, and any other fails when it is fired. One that it could fire through a supertype is also a {@link Mistake}.
 * Thread-safe.
 */
@NullMarked
final class ClassSettings {

    private final Payloads payloads;
    private final List<EventType> types;
    private final UsedClasses used;
    private final Config config;
    private final Set<Class<?>> unusedAndNotPassed = ConcurrentHashMap.newKeySet();

    ClassSettings(Payloads payloads, List<EventType> types, UsedClasses used, Config config) {
        this.payloads = payloads;
        this.types = types;
        this.used = used;
        this.config = config;
        types.stream()
                .filter(type -> !used.contains(type, config))
                .forEach(type -> unusedAndNotPassed.add(type.eventClass()));
    }

    /** Checks every class, given the channels for which events can be stored. */
    void checkAtStart(Set<String> channels) {
        Problems problems = new Problems();
        List<Mistake> mistakes = new ArrayList<>();
        Map<String, SortedSet<String>> withoutChannel = new TreeMap<>();
        Map<String, String> firedThrough = new HashMap<>();
        for (EventType type : types) {
            if (used.contains(type, config)) {
                problems.attempt(() -> payloads.check(type, used.fires(type, config)));
                continue;
            }
            String name = type.eventClass().getName();
            boolean published = channels.contains(type.channel());
            // The events of a channel that is only consumed are another service's.
            Optional<String> injection =
                    used.supertypeOf(type, config).filter(any -> published || !used.consumes(type.channel(), types));
            if (injection.isEmpty()) {
                problemOf(type).ifPresent(problem -> logUnused(name, problem));
            } else if (published) {
                problemOf(type).ifPresent(problem -> mistakes.add(cannotFire(name, injection.get(), problem)));
            } else {
                withoutChannel
                        .computeIfAbsent(type.channel(), any -> new TreeSet<>())
                        .add(name);
                firedThrough.putIfAbsent(type.channel(), injection.get());
            }
        }
        firedThrough.forEach((channel, injection) -> mistakes.add(cannotFire(
                String.join(",", requireNonNull(withoutChannel.get(channel))),
                injection,
                "The channel '" + channel + "' has no connector: set '" + MessagingKeys.channel(channel)
                        + "connector', such as outbox-kafka, or add an @Incoming consumer for local delivery.")));
        problems.attempt(() -> Mistake.refuse(mistakes));
        problems.throwIfAny();
    }

    private static Mistake cannotFire(String classes, String injection, String fix) {
        return new Mistake(
                "Firing " + classes + " through " + injection + " would throw.",
                fix,
                "because only other services fire these events, list their classes or packages in '"
                        + Setting.NEVER_FIRED.key() + "'");
    }

    private static void logUnused(String eventClass, String problem) {
        CaptureDeployment.LOG.log(
                System.Logger.Level.INFO,
                "OUTBOX-114 The application does not appear to use the event class {0}. Firing it would fail: {1}",
                eventClass,
                problem);
    }

    private Optional<String> problemOf(EventType type) {
        try {
            check(type);
            return Optional.empty();
        } catch (OutboxConfigurationException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Does not rely on the start's check, since a startup bean may fire before it. */
    void checkAtFire(EventType type) {
        if (unusedAndNotPassed.contains(type.eventClass())) {
            check(type);
        }
    }

    private void check(EventType type) {
        payloads.check(type, /* fired= */ true);
        unusedAndNotPassed.remove(type.eventClass());
    }
}
