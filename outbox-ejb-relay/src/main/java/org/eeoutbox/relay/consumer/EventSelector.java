package org.eeoutbox.relay.consumer;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.internal.payload.PayloadOrigin.Relation;
import org.eeoutbox.internal.payload.Subtypes;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.spi.MappedEvent;
import org.jspecify.annotations.Nullable;

/**
 * The event types that a consumer accepts, and the class to which each is deserialized. All classes are found at
 * deployment, from the parameter's type; a message can only choose among them.
 *
 * <p>An event arrives as its own subclass only if that is marked, is permitted by a sealed type, or is a readable class
 * nested in the same top-level class as the marked one. Otherwise it arrives as the nearest such superclass. A consumer
 * of an interface without a marked supertype receives only the implementations that are found in these ways.
 *
 * <p>Two classes with the same type, version and channel reach each other's consumers.
 */
public record EventSelector(List<Choice> choices) {

    /**
     * One accepted event type and its Java type. A null type or subtype matches any, and version 0 accepts every
     * version without upcasting.
     *
     * @param defaultVersion replaces a version of 0 for an outbox's events, if {@link ConsumedEvent} names none
     * @param declaresEvent whether the class is also the one from which these events are fired
     */
    public record Choice(
            @Nullable String type,
            @Nullable String subtype,
            int version,
            Type javaType,
            int defaultVersion,
            boolean declaresEvent) {

        /** For a class that is only consumed, and whose version is explicit. */
        public Choice(@Nullable String type, @Nullable String subtype, int version, Type javaType) {
            this(type, subtype, version, javaType, 0, false);
        }

        /** The newest version of an outbox's events that is read; 0 for any. */
        public int newestVersion() {
            return Math.max(version, defaultVersion);
        }

        /** Whether version 1 is read only because neither {@link ConsumedEvent} nor the class names a version. */
        boolean lacksVersion(Config config) {
            return defaultVersion == 1
                    && !declaresEvent
                    && choice(javaType, config)
                            .filter(ofClass -> ofClass.version != 0)
                            .isEmpty();
        }

        /** The same choice without upcasting. */
        public Choice inAnyVersion() {
            return new Choice(type, subtype, 0, javaType, 0, declaresEvent);
        }

        /** Every outbox names the aggregate's type, which is no standard attribute. */
        int versionFor(EventMetadata event) {
            return defaultVersion != 0 && event.attribute("aggregatetype").isPresent() ? defaultVersion : version;
        }

        Relation relationTo(EventMetadata event, boolean upcast) {
            if (!declaresEvent) {
                return Relation.VIEW;
            }
            return !upcast
                            && Objects.equals(
                                    subtype,
                                    event.header(Outboxed.SUBTYPE_HEADER).orElse(null))
                    ? Relation.SAME
                    : Relation.RELATED;
        }

        boolean matches(EventMetadata event) {
            return (type == null || type.equals(event.type()))
                    && (subtype == null || Subtypes.of(event).contains(subtype));
        }

        boolean overlaps(Choice other) {
            Class<?> own = Types.raw(javaType);
            Class<?> others = Types.raw(other.javaType);
            return (type == null || other.type == null || type.equals(other.type))
                    && (subtype == null
                            || other.subtype == null
                            || subtype.equals(other.subtype)
                            || own.isAssignableFrom(others)
                            || others.isAssignableFrom(own));
        }

        private int depth() {
            return subtype == null
                    ? 0
                    : EventClasses.hierarchy(Types.raw(javaType)).size();
        }
    }

    /**
     * Returns a selector for the events of a class. It matches nothing if neither the class nor a permitted subtype has
     * an event type.
     */
    public static EventSelector of(Class<?> type, Config config) {
        return new EventSelector(choices(type, Set.of(), config));
    }

    static EventSelector of(ConsumerMethod consumer, Set<Class<?>> eventClasses, Config config) {
        Type declared = consumer.payloadType();
        ConsumedEvent explicit = consumer.payload().getAnnotation(ConsumedEvent.class);
        List<Choice> choices = explicit == null
                ? choices(declared, eventClasses, config)
                : List.of(consumed(explicit, declared, choice(declared, config)));
        if (choices.stream().anyMatch(choice -> choice.version < 0 || (choice.type != null && choice.type.isBlank()))) {
            throw consumer.problem("takes events with a blank type or a negative version. Correct the annotation");
        }
        return new EventSelector(choices.isEmpty() ? List.of(new Choice(null, null, 0, declared)) : choices);
    }

    private static List<Choice> choices(Type declared, Set<Class<?>> eventClasses, Config config) {
        Class<?> root = Types.raw(declared);
        return Stream.of(
                        Stream.of(root),
                        eventClasses.stream(),
                        Stream.concat(Stream.of(root), eventClasses.stream()).flatMap(EventSelector::nestmates))
                .<Class<?>>flatMap(each -> each)
                .flatMap(EventSelector::withPermitted)
                .filter(root::isAssignableFrom)
                .distinct()
                .flatMap(each -> choice(each == root ? declared : each, config).stream())
                .sorted(Comparator.comparing(Choice::depth, Comparator.reverseOrder())
                        .thenComparing(Choice::version, Comparator.reverseOrder()))
                .toList();
    }

    /**
     * Returns the subtypes that are nested in the same top-level class as an event class, and that a deserializer can
     * instantiate.
     */
    private static Stream<Class<?>> nestmates(Class<?> root) {
        if (EventClasses.hierarchy(root).stream().noneMatch(each -> each.isAnnotationPresent(Outboxed.class))) {
            return Stream.empty();
        }
        return Arrays.stream(root.getNestMembers())
                .filter(each -> root.isAssignableFrom(each)
                        && Modifier.isPublic(each.getModifiers())
                        && !Modifier.isAbstract(each.getModifiers()))
                .filter(each -> each.isRecord()
                        || Arrays.stream(each.getConstructors()).anyMatch(creator -> creator.getParameterCount() == 0));
    }

    private static Stream<Class<?>> withPermitted(Class<?> type) {
        Class<?>[] permitted = type.isSealed() && !type.isEnum() ? type.getPermittedSubclasses() : new Class<?>[0];
        return Stream.concat(Stream.of(type), Arrays.stream(permitted).flatMap(EventSelector::withPermitted));
    }

    /**
     * Finds the event type of a Java type. As in capture, the nearest annotated or mapped supertype decides, and a
     * class wins over an interface.
     */
    private static Optional<Choice> choice(Type javaType, Config config) {
        Class<?> actual = Types.raw(javaType);
        List<Class<?>> marked = EventClasses.hierarchy(actual).stream()
                .filter(each -> declaredBy(each, config).isPresent())
                .toList();
        return marked.stream()
                .filter(each -> marked.stream().noneMatch(other -> other != each && each.isAssignableFrom(other)))
                .min(Comparator.comparing(Class::isInterface))
                .flatMap(nearest -> declaredBy(nearest, config)
                        .map(found -> new Choice(
                                found.type,
                                nearest == actual ? null : Subtypes.name(nearest, actual),
                                found.version,
                                javaType,
                                found.defaultVersion,
                                found.declaresEvent)));
    }

    private static Optional<Choice> declaredBy(Class<?> type, Config config) {
        ConsumedEvent consumed = type.getAnnotation(ConsumedEvent.class);
        Optional<Choice> fired = firedAs(type, config);
        return consumed == null ? fired : Optional.of(consumed(consumed, type, fired));
    }

    /** Applies an annotation to a type, given what the class declares without it. */
    private static Choice consumed(ConsumedEvent annotation, Type type, Optional<Choice> ofClass) {
        boolean declares = ofClass.filter(
                        each -> each.declaresEvent && annotation.type().equals(each.type))
                .isPresent();
        if (annotation.version() != ConsumedEvent.VERSION_OF_CLASS) {
            // With 0, the class may read the payloads of another version as they are.
            return new Choice(
                    annotation.type(), null, annotation.version(), type, 0, declares && annotation.version() != 0);
        }
        int version = isReadByProperties(Types.raw(type))
                ? ofClass.map(Choice::newestVersion).orElse(1)
                : 0;
        return new Choice(annotation.type(), null, 0, type, version, declares);
    }

    /** Text, bytes and JSON trees hold every version whole, and a format such as Avro has its own rules. */
    private static boolean isReadByProperties(Class<?> type) {
        return type != byte[].class
                && !type.getName()
                        .matches("java\\.lang\\..*|java\\.util\\.Map|jakarta\\.json\\..*|.*\\.(Json|Object)Node")
                && PayloadFormats.load(ApplicationLoader.of(EventSelector.class))
                        .ofGenerated(type)
                        .isEmpty();
    }

    private static Optional<Choice> firedAs(Class<?> type, Config config) {
        Outboxed outboxed = type.getAnnotation(Outboxed.class);
        if (outboxed != null) {
            return Optional.of(new Choice(outboxed.type(), null, outboxed.version(), type, 0, true));
        }
        ConfigReader reader = new ConfigReader(config);
        String mapping = MappedEvent.PREFIX + '"' + type.getName() + "\".";
        return reader.text(mapping + "type")
                .map(name -> new Choice(
                        name, null, reader.number(mapping + "version", 1, 1, Integer.MAX_VALUE), type, 0, true));
    }

    /** Chooses the Java type for an event; empty if the consumer does not accept the event. */
    public Optional<Choice> select(EventMetadata event) {
        return choices.stream().filter(choice -> choice.matches(event)).findFirst();
    }

    /**
     * Returns a concrete base class to try when an event cannot be deserialized as its subtype. The consumer has not
     * asked for that subtype.
     */
    Optional<Choice> fallback(Choice chosen, EventMetadata event) {
        Class<?> own = Types.raw(chosen.javaType());
        return choices.stream()
                .filter(choice -> choice.matches(event))
                .filter(choice -> {
                    Class<?> base = Types.raw(choice.javaType());
                    return base != own
                            && base.isAssignableFrom(own)
                            && !base.isSealed()
                            && !Modifier.isAbstract(base.getModifiers());
                })
                .findFirst();
    }

    boolean overlaps(EventSelector other) {
        return choices.stream().anyMatch(choice -> other.choices.stream().anyMatch(choice::overlaps));
    }
}
