package org.eeoutbox.relay.consumer;

import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.payload.Subtypes;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.relay.consumer.ConsumerSettings.UnknownTypes;
import org.eeoutbox.spi.MappedEvent;

/**
 * Recognises the events on an application's own topic whose type or class this release does not have. Thread-safe.
 *
 * <p>Unlike on a local channel, having the class is enough to know an event. Other applications read the topic themselves, so
 * nothing has to be left for them.
 */
public final class OwnTopic {

    private record Subtype(String type, String name) {}

    private final String channel;
    private final String source;
    private final boolean applies;
    private final boolean keeps;
    private final ConsumerSupport support;

    /** For each known type, the classes relative to which its subtypes are named; none if only the type's name is known. */
    private final Map<String, Set<Class<?>>> families = new HashMap<>();

    /** Caches the look-ups of class files that have succeeded. */
    private final Set<Subtype> existing = ConcurrentHashMap.newKeySet();

    OwnTopic(ConsumerPlan plan, Declarations declarations, ConsumerSupport support) {
        UnknownTypes policy = plan.settings().unknownTypes();
        this.channel = plan.channel();
        this.source =
                new ConfigReader(declarations.config()).get(Setting.SOURCE).text();
        this.applies = plan.source() == ConsumerPlan.Source.LOOPBACK
                && (policy == UnknownTypes.AUTO || policy == UnknownTypes.KEEP);
        this.keeps = plan.settings().parks();
        this.support = support;
        for (Class<?> each : declarations.facts().eventClasses()) {
            family(each.getAnnotation(Outboxed.class).type()).add(each);
        }
        for (MappedEvent mapped : MappedEvent.all(declarations.config())) {
            mapped.value("type").ifPresent(type -> families.putIfAbsent(type, new HashSet<>()));
        }
        plan.methods().values().forEach(selector -> selector.choices().forEach(this::add));
    }

    private void add(EventSelector.Choice choice) {
        String type = choice.type();
        if (type == null) {
            return;
        }
        Set<Class<?>> family = family(type);
        if (choice.subtype() != null) {
            Class<?> taken = Types.raw(choice.javaType());
            EventClasses.hierarchy(taken).stream()
                    .filter(each -> each.getClassLoader() != null)
                    .forEach(family::add);
        }
    }

    private Set<Class<?>> family(String type) {
        return families.computeIfAbsent(type, any -> new HashSet<>());
    }

    /** Whether the channel's settings keep such events. Otherwise they are skipped with a warning. */
    public boolean keeps() {
        return keeps;
    }

    /** Whether the application has published an event, and this release has neither its class nor appended one like it. */
    public boolean isUnknown(EventMetadata event) {
        String type = applies ? event.attribute("type").orElse(null) : null;
        return type != null && !isDeclared(type, event) && hasOwnSource(event) && !hasFired(type, event);
    }

    private boolean isDeclared(String type, EventMetadata event) {
        Set<Class<?>> family = families.get(type);
        if (family == null) {
            return false;
        }
        String name = event.header(Outboxed.SUBTYPE_HEADER).orElse(null);
        if (name == null || family.isEmpty() || existing.contains(new Subtype(type, name))) {
            return true;
        }
        boolean exists = family.stream().anyMatch(marked -> Subtypes.exists(marked, name));
        if (exists) {
            existing.add(new Subtype(type, name));
        }
        return exists;
    }

    private boolean hasOwnSource(EventMetadata event) {
        String actual = event.attribute("source").orElse("");
        return actual.equals(source)
                || event.tenant()
                        .filter(tenant -> actual.equals(TenantNames.source(source, tenant)))
                        .isPresent();
    }

    private boolean hasFired(String type, EventMetadata event) {
        try {
            OutboxMessage.Builder like = OutboxMessage.about("any", "any")
                    .type(type)
                    .version(Integer.parseInt(event.attribute("schemaversion").orElse("1")));
            event.header(Outboxed.SUBTYPE_HEADER).ifPresent(name -> like.header(Outboxed.SUBTYPE_HEADER, name));
            return support.hasFired(channel, like.build());
        } catch (OutboxMessageException | IllegalArgumentException invalid) {
            return false; // No outbox would have stored it.
        }
    }

    /** Why a consumer's parked copy has to wait for another release; empty if this release decides on it. */
    public Optional<String> whyKept(TypedConsumer consumer, EventMetadata event) {
        return keeps && isUnknown(event) && !canRead(consumer, event)
                ? Optional.of("The deployment that found it does not know " + describe(event) + ".")
                : Optional.empty();
    }

    /** Whether a consumer can process an {@linkplain #isUnknown unknown} event all the same, such as in the form of text. */
    public static boolean canRead(TypedConsumer consumer, EventMetadata event) {
        return consumer.methods().stream()
                .flatMap(method -> method.selector().select(event).stream())
                .anyMatch(choice -> !needsSubclass(Types.raw(choice.javaType())));
    }

    /** With an annotation such as {@code @JsonbTypeInfo}, the deserializer finds the subclass by the payload. */
    private static boolean needsSubclass(Class<?> type) {
        return type.isSealed()
                && Modifier.isAbstract(type.getModifiers())
                && EventClasses.hierarchy(type).stream()
                        .flatMap(each -> Stream.of(each.getAnnotations()))
                        .noneMatch(each -> each.annotationType().getSimpleName().startsWith("Json"));
    }

    /** Names an event's type and class. The status reads the class from a stored error that ends with these words. */
    public static String describe(EventMetadata event) {
        return "the type '" + event.type() + "'"
                + event.header(Outboxed.SUBTYPE_HEADER)
                        .map(name -> " (" + name + ")")
                        .orElse("");
    }
}
