package org.eeoutbox.jpa.payload;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.payload.ExposedField;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the objects of one event. Where JSON-B's default mapping applies, it follows exactly what will be
 * written. Where other code decides, it follows everything that code could write, and tolerates cycles.
 */
final class GraphWalk {

    private static final int MAX_DEPTH = 500;
    private static final int MAX_OBJECTS = 2_000_000;

    final Set<Class<?>> classes = new LinkedHashSet<>();

    /** Those that JSON-B writes by its default mapping. */
    final Set<Class<?>> written = new LinkedHashSet<>();

    final Set<String> problems = new LinkedHashSet<>();

    /** What is written completely, but not as it was meant, or would reach a typed consumer changed. */
    final Set<String> readProblems = new LinkedHashSet<>();

    /** The hidden fields that the payload includes. */
    final Set<ExposedField> exposed = new LinkedHashSet<>();

    /** Describes a Hibernate proxy that JSON-B would write as a bean. */
    @Nullable
    String proxy;

    /** Whether a {@code JsonNode} is in a container, or in a property of another type. Johnzon may skip its adapter there. */
    boolean indirectNode;

    /** Whether a sorted set or map has an order of its own. */
    boolean hasComparator;

    private final Object event;

    private final Function<Class<?>, Shape> shapes;
    private final Set<Object> ancestors = Collections.newSetFromMap(new IdentityHashMap<>(4));
    private final Set<Object> queued = Collections.newSetFromMap(new IdentityHashMap<>(0));
    private final Queue<Step> queue = new ArrayDeque<>(0);
    private int objects;

    private record Step(
            Object value,
            int depth,
            @Nullable AccessibleObject via,
            @Nullable Step parent) {

        boolean cameThrough(AccessibleObject member) {
            return member.equals(via) || (parent != null && parent.cameThrough(member));
        }
    }

    GraphWalk(Object event, Function<Class<?>, Shape> shapes) {
        this.event = event;
        this.shapes = shapes;
    }

    void run(boolean jsonb) {
        if (jsonb) {
            visitWritten(event, null);
        } else {
            enqueue(event, null, null);
        }
        for (Step step = queue.poll(); step != null; step = queue.poll()) {
            visitReachable(step);
        }
    }

    private void visitWritten(@Nullable Object value, @Nullable AccessibleObject via) {
        if (value == null || Shape.isScalar(value.getClass())) {
            return;
        }
        Shape shape = enter(value, ancestors.size());
        if (shape.customised) {
            enqueue(value, null, null);
            return;
        }
        if (!ancestors.add(value)) {
            throw refusal("contains a cycle through " + value.getClass().getName()
                    + ". Refer to the object by its id, or mark the back reference @JsonbTransient.");
        }
        written.add(value.getClass());
        problems.addAll(shape.problems);
        readProblems.addAll(shape.warnings);
        readProblems.addAll(shape.localeFormats);
        shape.exposed.forEach(exposed::add);
        if (shape.hibernateProxy) {
            proxy = (via instanceof Member member ? originOf(member) : "it") + " holds a Hibernate proxy of the entity "
                    + value.getClass().getSuperclass().getName();
        }

        if (value instanceof Locale locale && locale.hasExtensions()) {
            problems.add("JSON-B omits the extensions of a java.util.Locale from the payload. Use its language tag.");
        }
        shape.accessors.forEach((field, accessor) -> {
            if (!Objects.equals(read(field, value), read(accessor, value))) {
                problems.add("The payload has the field " + value.getClass().getName() + "." + field.getName()
                        + ", not what its accessor returns. Change the value in the record's constructor.");
            }
        });
        for (Object element : elements(value)) {
            indirectNode |= isNode(element);
            visitWritten(element, via);
        }
        for (AccessibleObject member : shape.written) {

            Object part = read(member, value);
            indirectNode |= isNode(part)
                    && !JacksonTrees.isAdapted(
                            member instanceof Field field ? field.getType() : ((Method) member).getReturnType());
            visitWritten(part, member);
        }
        shape.indirect.forEach(member -> enqueue(read(member, value), null, null));
        enqueueKeys(value, null);
        ancestors.remove(value);
    }

    private static String originOf(Member member) {
        return member.getDeclaringClass().getName() + "."
                + (member instanceof Method getter ? Property.beanName(getter) : member.getName());
    }

    private static boolean isNode(@Nullable Object value) {
        return value != null && JacksonTrees.isAdapted(value.getClass());
    }

    private void visitReachable(Step step) {
        Shape shape = enter(step.value(), step.depth());
        elements(step.value()).forEach(element -> enqueue(element, null, step));
        enqueueKeys(step.value(), step);
        if (step.value() instanceof AtomicReference<?> reference) {
            enqueue(reference.get(), null, step);
        }
        for (AccessibleObject member : shape.reachable) {
            // A getter such as getNegated() creates objects without end.
            if (!(member instanceof Method getter)
                    || !step.cameThrough(getter)
                    || Shape.isLibrary(getter.getDeclaringClass())) {
                enqueue(read(member, step.value()), member, step);
            }
        }
    }

    /** A key may be written as its {@code toString()}. */
    private void enqueueKeys(Object value, @Nullable Step parent) {
        if (value instanceof Map<?, ?> map) {
            map.keySet().forEach(key -> enqueue(key, null, parent));
        }
    }

    private void enqueue(@Nullable Object value, @Nullable AccessibleObject via, @Nullable Step parent) {
        if (value != null && !Shape.isScalar(value.getClass()) && queued.add(value)) {
            queue.add(new Step(value, parent == null ? 0 : parent.depth() + 1, via, parent));
            // One collection may hold more objects than the queue has room for.
            checkCount(objects + queue.size());
        }
    }

    private Shape enter(Object value, int depth) {
        if (depth >= MAX_DEPTH) {
            throw refusal("is nested more than " + MAX_DEPTH + " levels deep. Use a list instead of a chain.");
        }
        checkCount(++objects);
        hasComparator |= (value instanceof SortedSet<?> set && set.comparator() != null)
                || (value instanceof SortedMap<?, ?> map && map.comparator() != null);
        Shape shape = shapes.apply(value.getClass());
        if (classes.add(value.getClass())) {
            classes.addAll(shape.adapters);
        }
        return shape;
    }

    private void checkCount(int count) {
        if (count > MAX_OBJECTS) {
            throw refusal("consists of more than " + MAX_OBJECTS + " objects. Send a reference to the data.");
        }
    }

    private static Collection<?> elements(Object value) {
        return switch (value) {
            case Collection<?> collection -> collection;
            case Map<?, ?> map -> map.values();
            case Object[] array -> Arrays.asList(array);
            case Map.Entry<?, ?> entry -> Arrays.asList(entry.getKey(), entry.getValue());
            case Optional<?> optional -> optional.stream().toList();
            default -> List.of();
        };
    }

    /**
     * Reads a field or calls a getter. Returns null if the getter throws, since the serializer then either fails too or
     * does not call it.
     */
    static @Nullable Object read(AccessibleObject member, Object owner) {
        try {
            return member instanceof Field field ? field.get(owner) : ((Method) member).invoke(owner);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    private OutboxPayloadException refusal(String reason) {
        return new OutboxPayloadException(
                "An event of class " + event.getClass().getName() + " " + reason);
    }
}
