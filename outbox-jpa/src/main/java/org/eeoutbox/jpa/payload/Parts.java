package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import java.lang.annotation.Annotation;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.Nullable;

/** Walks the declared types that JSON-B maps by itself, from an event's class to all its parts. It stops where the application converts. */
final class Parts {

    /** Which properties a walk follows, and at which annotations it stops. */
    enum Direction {
        WRITING(List.of(JsonbTypeAdapter.class, JsonbTypeSerializer.class)),
        READING(List.of(JsonbTypeAdapter.class, JsonbTypeDeserializer.class)),
        /** What is written, and that no code of the application reads either. */
        BOTH(List.of(JsonbTypeAdapter.class, JsonbTypeSerializer.class, JsonbTypeDeserializer.class));

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<Class<? extends Annotation>> converters;

        Direction(List<Class<? extends Annotation>> converters) {
            this.converters = converters;
        }

        private @Nullable Type typeOf(Property property) {
            if (this == READING) {
                return property.isRead() && converters.stream().noneMatch(property::isReadWith)
                        ? property.readType
                        : null;
            }
            return property.isWritten() && converters.stream().noneMatch(property::has) ? property.type() : null;
        }
    }

    /**
     * One use of a type.
     *
     * @param type a class that is no array, or a parameterized type
     * @param origin the property that has it, or the name of the walk's root
     * @param owner the class of that property, if the type is the property's own and not that of an element
     */
    record Part(Type type, String origin, @Nullable Class<?> owner) {
        Class<?> raw() {
            return Types.raw(type);
        }
    }

    private final Direction direction;
    private final BiPredicate<JsonbClass, Property> follows;
    private final Set<Class<?>> visited = new HashSet<>();
    private final List<Part> found = new ArrayList<>();

    private Parts(Direction direction, BiPredicate<JsonbClass, Property> follows) {
        this.direction = direction;
        this.follows = follows;
    }

    static List<Part> of(Type root, Direction direction) {
        return of(root, direction, (_, _) -> true);
    }

    static List<Part> of(Type root, Direction direction, BiPredicate<JsonbClass, Property> follows) {
        Parts walk = new Parts(direction, follows);
        walk.visit(root, root.getTypeName(), null);
        return walk.found;
    }

    /** The classes that JSON-B both writes and reads by itself, apart from enums, each with the first property that has it. */
    static Map<Class<?>, String> classesOf(Type root) {
        Map<Class<?>, String> classes = new LinkedHashMap<>();
        of(root, Direction.BOTH).stream()
                .filter(part -> !part.raw().isEnum())
                .forEach(part -> classes.putIfAbsent(part.raw(), part.origin()));
        return classes;
    }

    static boolean isContainer(Class<?> type) {
        return Shape.isLibrary(type)
                && (type == Optional.class
                        || type == Iterable.class
                        || Collection.class.isAssignableFrom(type)
                        || Map.class.isAssignableFrom(type));
    }

    private void visit(Type type, String origin, @Nullable Class<?> owner) {
        switch (type) {
            case WildcardType wildcard -> visit(wildcard.getUpperBounds()[0], origin, null);
            case GenericArrayType array -> visit(array.getGenericComponentType(), origin, null);
            case Class<?> array when array.isArray() -> visit(array.getComponentType(), origin, null);
            case TypeVariable<?> _ -> {} // Its argument is visited where that is given.
            default -> {
                try {
                    visitUse(new Part(type, origin, owner));
                } catch (TypeNotPresentException | LinkageError e) {
                    // The class names an absent optional dependency, which must not fail its events.
                    Log.named("org.eeoutbox.capture").log(System.Logger.Level.DEBUG, "Could not check " + origin, e);
                }
            }
        }
    }

    private void visitUse(Part part) {
        Class<?> raw = part.raw();
        if (JacksonTrees.isAdapted(raw)
                || direction.converters.stream().anyMatch(each -> JsonbClass.inherits(raw, each))
                || (direction == Direction.WRITING && JsonbClass.hasOwnVisibility(raw))) {
            return;
        }
        JsonbClass model = Shape.isLibrary(raw) || raw.isPrimitive() || raw.isEnum() || !visited.add(raw)
                ? null
                : new JsonbClass(raw);
        found.add(part);
        if (model != null) {
            visitClass(model, part.origin());
        }
        if (part.type() instanceof ParameterizedType generic) {
            visitArguments(generic, part.origin());
        } else if (isContainer(raw) && raw.getTypeParameters().length > 0) {
            visit(Object.class, part.origin(), null); // The elements of a raw type.
        }
    }

    private void visitClass(JsonbClass model, String origin) {
        for (Property property : model.all()) {
            Type declared = direction.typeOf(property);
            if (declared != null && follows.test(model, property)) {
                visit(declared, model.type.getName() + "." + property.name, model.type);
            }
        }
        parentsOf(model.type).forEach(parent -> visitArguments(parent, origin));
        if (direction == Direction.WRITING && model.type.isSealed()) {
            List.of(model.type.getPermittedSubclasses()).forEach(each -> visit(each, origin, null));
        }
        JsonbTypeInfo subtypes = model.type.getAnnotation(JsonbTypeInfo.class);
        if (subtypes != null) {
            List.of(subtypes.value()).forEach(subtype -> visit(subtype.type(), origin, null));
        }
    }

    private static Stream<ParameterizedType> parentsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null, Class::getSuperclass)
                .flatMap(each -> each.getGenericSuperclass() instanceof ParameterizedType parent
                        ? Stream.of(parent)
                        : Stream.empty());
    }

    private void visitArguments(ParameterizedType type, String origin) {
        heldArguments(type, new HashSet<>()).forEach(argument -> visit(argument, origin, null));
    }

    /** A typed id, such as {@code Id<Order>}, holds no value of its argument. */
    private List<Type> heldArguments(ParameterizedType type, Set<TypeVariable<?>> asked) {
        Class<?> raw = Types.raw(type);
        List<Type> held = new ArrayList<>();
        for (int i = 0; i < raw.getTypeParameters().length; i++) {
            TypeVariable<?> variable = raw.getTypeParameters()[i];
            Set<TypeVariable<?>> path = new HashSet<>(asked);
            if (isContainer(raw)
                    || (!Shape.isLibrary(raw)
                            && path.add(variable)
                            && Stream.concat(new JsonbClass(raw).all().stream().map(direction::typeOf), parentsOf(raw))
                                    .anyMatch(each -> holds(each, variable, path)))) {
                held.add(type.getActualTypeArguments()[i]);
            }
        }
        return held;
    }

    private boolean holds(@Nullable Type type, TypeVariable<?> variable, Set<TypeVariable<?>> asked) {
        return switch (type) {
            case null -> false;
            case WildcardType wildcard -> holds(wildcard.getUpperBounds()[0], variable, asked);
            case GenericArrayType array -> holds(array.getGenericComponentType(), variable, asked);
            case ParameterizedType generic ->
                heldArguments(generic, asked).stream().anyMatch(each -> holds(each, variable, asked));
            default -> type.equals(variable);
        };
    }
}
