package org.eeoutbox.relay.consumer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.payload.Subtypes;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.MappedEvent;
import org.jspecify.annotations.Nullable;

/**
 * Tells the events that an application fires from those of other deployments on the same tables. Having an event's class
 * is not enough, since applications share libraries of event classes. Thread-safe.
 */
final class EventKnowledge {

    /**
     * An {@code @Outboxed} class, and the type argument of an injected {@code Event} that is its supertype or subtype.
     */
    record Fired(Class<?> marked, Class<?> injected) {

        /** Whether the injected {@code Event} can have fired an event that has these subtype names in its headers. */
        boolean includes(List<String> subtypes) {
            return (injected.isAssignableFrom(marked) || subtypes.contains(Subtypes.name(marked, injected)))
                    && (subtypes.isEmpty() || Subtypes.exists(marked, subtypes.get(0)));
        }
    }

    /**
     * An event type that the application can fire. {@code fired} is null if the type is mapped in the configuration
     * instead of annotated.
     */
    private record Declared(
            String channel,
            String type,
            int version,
            @Nullable Fired fired) {}

    private final List<Declared> declared = new ArrayList<>();
    private final ConsumerSupport support;

    EventKnowledge(List<Fired> firedClasses, Config config, ConsumerSupport support) {
        this.support = support;
        for (Fired fired : firedClasses) {
            Outboxed outboxed = fired.marked().getAnnotation(Outboxed.class);
            declared.add(new Declared(Channels.of(outboxed, config), outboxed.type(), outboxed.version(), fired));
        }
        for (MappedEvent mapped : MappedEvent.all(config)) {
            int version = new ConfigReader(config).number(mapped.key("version"), 1, 1, Integer.MAX_VALUE);
            declared.add(new Declared(
                    Channels.of(mapped, config), mapped.value("type").orElse(""), version, null));
        }
    }

    boolean isOwn(String channel, OutboxMessage message) {
        List<String> subtypes = Subtypes.of(EventMetadata.of(Map.of(), message.headers()));
        return support.hasFired(channel, message)
                || declared.stream()
                        .anyMatch(each -> each.channel.equals(channel)
                                && each.type.equals(message.type())
                                && each.version >= message.version()
                                && (each.fired == null || each.fired.includes(subtypes)));
    }
}
