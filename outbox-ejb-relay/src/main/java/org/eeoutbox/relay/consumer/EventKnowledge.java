package org.eeoutbox.relay.consumer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.ConfigReader;
import org.eeoutbox.internal.ConsumerSupport;
import org.eeoutbox.internal.Subtypes;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.MappedEvent;
import org.jspecify.annotations.Nullable;

/**
 * Tells the events that an application fires from those of other deployments on the same tables. Having an event's class
 * is not enough, since applications share libraries of event classes. Thread-safe.
 */
final class EventKnowledge {

    /** A null class is one that the configuration maps. */
    private record Declared(
            String channel,
            String type,
            int version,
            @Nullable Class<?> marked) {}

    private final List<Declared> declared = new ArrayList<>();
    private final ConsumerSupport support;

    EventKnowledge(Set<Class<?>> firedClasses, Config config, ConsumerSupport support) {
        this.support = support;
        for (Class<?> marked : firedClasses) {
            Outboxed outboxed = marked.getAnnotation(Outboxed.class);
            declared.add(new Declared(Channels.of(outboxed, config), outboxed.type(), outboxed.version(), marked));
        }
        for (MappedEvent mapped : MappedEvent.all(config)) {
            int version = new ConfigReader(config).number(mapped.key("version"), 1, 1, Integer.MAX_VALUE);
            declared.add(new Declared(
                    Channels.of(mapped, config), mapped.value("type").orElse(""), version, null));
        }
    }

    boolean isOwn(OutboxEvent event) {
        OutboxMessage message = event.message();
        String subtype = message.headers().get(Outboxed.SUBTYPE_HEADER);
        return support.hasFired(event.channel(), message)
                || declared.stream()
                        .anyMatch(each -> each.channel.equals(event.channel())
                                && each.type.equals(message.type())
                                && each.version >= message.version()
                                && (subtype == null || each.marked == null || Subtypes.exists(each.marked, subtype)));
    }
}
