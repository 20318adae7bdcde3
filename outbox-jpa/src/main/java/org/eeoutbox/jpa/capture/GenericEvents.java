package org.eeoutbox.jpa.capture;

import jakarta.enterprise.inject.spi.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses a consumer of {@code Created<Customer>} if the application also has {@code Created<Supplier>}. The two have one event
 * type, so the consumer would get the supplier as a customer. Thread-safe.
 */
@NullMarked
final class GenericEvents {

    private record Use(Type type, String place) {}

    private final Set<Use> fired = ConcurrentHashMap.newKeySet();
    private final Set<Use> consumed = ConcurrentHashMap.newKeySet();

    void addInjections(AnnotatedType<?> bean) {
        EventClasses.typesFiredBy(bean)
                .forEach(type -> fired.add(new Use(type, bean.getJavaClass().getName() + " fires")));
    }

    void addConsumer(ConsumerSignature consumer, ParameterizedType payload) {
        consumed.add(new Use(
                payload,
                consumer.beanClass().getName() + "." + consumer.method().getName() + " takes"));
    }

    void checkAtStart(List<EventType> types) {
        Set<Class<?>> marked = types.stream().map(EventType::eventClass).collect(Collectors.toSet());
        Problems problems = new Problems();
        for (Use consumer : sorted(consumed.stream())) {
            sorted(Stream.concat(fired.stream(), consumed.stream())).stream()
                    .filter(other -> withSupertypes(other.type(), marked).stream()
                            .anyMatch(each -> isMisread(each, consumer.type(), marked, fired.contains(other))))
                    .findFirst()
                    .ifPresent(other -> problems.add(consumer.place() + " "
                            + consumer.type().getTypeName() + ", and "
                            + other.place() + " " + other.type().getTypeName() + ". Both have one event type, so the"
                            + " consumer would read each as its own. Give each its own @Outboxed class and type."));
        }
        problems.throwIfAny();
    }

    private static List<Use> sorted(Stream<Use> uses) {
        return uses.sorted(Comparator.comparing(Use::toString)).toList();
    }

    /** A type, and its supertypes up to those that declare its event type. */
    private static List<Type> withSupertypes(Type type, Set<Class<?>> marked) {
        List<Type> all = new ArrayList<>(List.of(type));
        Class<?> raw = Types.raw(type);
        if (!marked.contains(raw)) {
            Stream.concat(Stream.ofNullable(raw.getGenericSuperclass()), Stream.of(raw.getGenericInterfaces()))
                    .forEach(parent -> all.addAll(withSupertypes(parent, marked)));
        }
        return all;
    }

    /** Another consumer shows only that one of the two is wrong, unless one of them takes the other's events too. */
    private static boolean isMisread(Type other, Type taken, Set<Class<?>> marked, boolean isFired) {
        return Types.raw(other) == Types.raw(taken)
                && EventClasses.hierarchy(Types.raw(taken)).stream().anyMatch(marked::contains)
                && !accepts(taken, other)
                && (isFired || !accepts(other, taken));
    }

    /** Whether a value may be read as a type. What is not known at deployment, such as a type variable, passes. */
    private static boolean accepts(Type taken, Type value) {
        Type bound = taken instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : taken;
        if (Types.raw(value) == Object.class) {
            return true;
        }
        if (bound instanceof ParameterizedType one
                && value instanceof ParameterizedType other
                && one.getRawType().equals(other.getRawType())) {
            return IntStream.range(0, one.getActualTypeArguments().length)
                    .allMatch(i -> accepts(one.getActualTypeArguments()[i], other.getActualTypeArguments()[i]));
        }
        // A map or a JSON tree takes any object as it is.
        return Types.raw(bound).isAssignableFrom(Types.raw(value))
                || Types.raw(bound).getName().matches("java\\.util\\.Map|jakarta\\.json\\..*|.*\\.JsonNode");
    }
}
