package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbVisibility;
import java.lang.annotation.Annotation;
import java.lang.reflect.Executable;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.reflect.EventClasses;

/**
 * Finds the parts of a consumer's class that JSON-B cannot read, or would read differently from Jackson. A finding can fail the
 * deployment, so it follows only what JSON-B sets, and accepts fields that may be constant or derived.
 *
 * <p>The check skips what an adapter, a deserializer or a payload format reads. It accepts Jackson's annotations on an
 * event that the application itself both writes and reads with JSON-B.
 */
final class ConsumedClassCheck {

    static final String ADD_JACKSON = "add the dependency org.eeoutbox:outbox-jackson"
            + " (Jackson then reads and writes all events, and ignores @JsonbCreator and @JsonbProperty)";

    /** A type argument, with the arguments of the class in which it was written. */
    private record Argument(Type type, Map<Type, Argument> scope) {}

    private final boolean johnzon;
    private final boolean writtenByJsonb;
    private final Set<Type> visited = new HashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<Class<?>> withoutProblems = new LinkedHashSet<>();
    private final Set<Class<?>> beans = new LinkedHashSet<>();
    private final Set<Class<?>> enumKeys = new LinkedHashSet<>();

    private ConsumedClassCheck(boolean johnzon, boolean writtenByJsonb) {
        this.johnzon = johnzon;
        this.writtenByJsonb = writtenByJsonb;
    }

    static List<String> problems(Type type, boolean johnzon, boolean writtenByJsonb) {
        ConsumedClassCheck check = new ConsumedClassCheck(johnzon, writtenByJsonb);
        check.visit(type, Map.of());
        return List.copyOf(check.problems);
    }

    /** The classes whose properties JSON-B sets when it reads a type. */
    static Set<Class<?>> parts(Type type, boolean johnzon) {
        ConsumedClassCheck check = new ConsumedClassCheck(johnzon, /* writtenByJsonb= */ true);
        check.visit(type, Map.of());
        return check.beans;
    }

    /** Finds the {@link ReadDifferences} of those parts of another producer's event that have no {@link #problems}. */
    static List<Mistake> mistakes(Type type, boolean johnzon, Config config) {
        ConsumedClassCheck check = new ConsumedClassCheck(johnzon, /* writtenByJsonb= */ false);
        check.visit(type, Map.of());
        List<ClassDifferences> found = new ArrayList<>();
        for (Class<?> part : check.withoutProblems) {
            if (part.isEnum()) {
                found.add(ReadDifferences.ofEnum(part));
            } else if (!hasOwnVisibility(part)) {
                found.add(ReadDifferences.ofBean(part, ReadProperty.of(part)));
            }
        }
        check.enumKeys.stream()
                .filter(key -> !check.visited.contains(key))
                .forEach(key -> found.add(ReadDifferences.ofEnumKey(key)));
        return found.stream()
                .filter(each -> each.isMistake(config))
                .map(ClassDifferences::inReading)
                .toList();
    }

    private void visit(Type type, Map<Type, Argument> scope) {
        if (type instanceof TypeVariable<?>) {
            Argument argument = scope.get(type);
            if (argument != null) {
                visit(argument.type(), argument.scope());
            }
        } else if (type instanceof WildcardType wildcard) {
            visit(wildcard.getUpperBounds()[0], scope);
        } else if (type instanceof GenericArrayType array) {
            visit(array.getGenericComponentType(), scope);
        } else if (type instanceof ParameterizedType generic) {
            Class<?> raw = (Class<?>) generic.getRawType();
            Type[] arguments = generic.getActualTypeArguments();
            if (DeclaredTypes.isContainer(raw)) {
                visit(arguments[arguments.length - 1], scope);
                if (arguments.length == 2
                        && arguments[0] instanceof Class<?> key
                        && key.isEnum()
                        && hasDefaultMapping(key)) {
                    enumKeys.add(key);
                }
            } else if (visited.add(type)) {
                visitClass(raw, bind(generic, scope));
            }
        } else if (type instanceof Class<?> plain && visited.add(type)) {
            if (plain.isArray()) {
                visit(plain.getComponentType(), scope);
            } else {
                visitClass(plain, Map.of());
            }
        }
    }

    private static Map<Type, Argument> bind(ParameterizedType type, Map<Type, Argument> scope) {
        Map<Type, Argument> bound = new HashMap<>(scope);
        Type[] variables = ((Class<?>) type.getRawType()).getTypeParameters();
        for (int i = 0; i < variables.length; i++) {
            bound.put(variables[i], new Argument(type.getActualTypeArguments()[i], scope));
        }
        return bound;
    }

    private void visitClass(Class<?> type, Map<Type, Argument> arguments) {
        if (!hasDefaultMapping(type)) {
            return;
        }
        if (type.isEnum()) {
            reportIgnored(type, writtenByJsonb ? List.of() : IgnoredAnnotations.ofEnum(type));
            return;
        }
        JsonbTypeInfo subtypes = type.getAnnotation(JsonbTypeInfo.class);
        if (subtypes != null) {
            Stream.of(subtypes.value()).forEach(subtype -> visit(subtype.type(), arguments));
        } else if (!Modifier.isAbstract(type.getModifiers())) {
            visitBean(type, arguments);
        } else if (!inherits(type, JsonbTypeInfo.class)) {
            reportUnreadable(
                    type, "it is abstract. Declare a concrete class, or list the subclasses in @JsonbTypeInfo.");
        }
    }

    private void visitBean(Class<?> type, Map<Type, Argument> arguments) {
        beans.add(type);
        Collection<ReadProperty> properties = ReadProperty.of(type);
        if (hasOwnVisibility(type)) {
            for (ReadProperty property : properties) {
                if (property.type == null && property.field != null && !property.isFinal()) {
                    property.type = property.field.getGenericType();
                }
            }
        }
        Optional<String> reason = whyNotCreated(type).or(() -> whyNotSet(type, properties));
        if (reason.isPresent()) {
            reportUnreadable(type, reason.get());
        } else if (!writtenByJsonb) {
            reportIgnored(type, IgnoredAnnotations.ofBean(type, properties));
        }
        Map<Type, Argument> scope = arguments;
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            if (owner.getGenericSuperclass() instanceof ParameterizedType parent) {
                scope = bind(parent, scope);
            }
        }
        for (ReadProperty property : properties) {
            if (property.type != null
                    && !property.isTransient()
                    && !property.isConverted()
                    && !isConvenienceSetter(property, properties)) {
                visit(property.type, scope);
            }
        }
    }

    /**
     * Whether a setter serves only the application's code, as {@code setPrice(Money)} does beside a property {@code cents}. Neither library can
     * create its argument, and the other properties fill all fields.
     */
    private static boolean isConvenienceSetter(ReadProperty property, Collection<ReadProperty> all) {
        if (property.type == null
                || property.field != null
                || property.hasGetter
                || property.isParameter
                || property.annotations.stream()
                        .anyMatch(each -> each.annotationType().getSimpleName().startsWith("Json"))) {
            return false;
        }
        Class<?> argument = DeclaredTypes.elementClass(property.type);
        boolean creatable = argument.isRecord()
                || argument.isEnum()
                || !hasDefaultMapping(argument)
                || Creators.of(argument).isPresent()
                || inherits(argument, JsonbTypeInfo.class)
                || IgnoredAnnotations.tellJacksonHowToRead(argument)
                || (!Modifier.isAbstract(argument.getModifiers())
                        && Stream.of(argument.getDeclaredConstructors())
                                .anyMatch(each -> each.getParameterCount() == 0));
        return !creatable
                && all.stream()
                        .noneMatch(each ->
                                each.field != null && each.type == null && !each.isTransient() && !each.isFinal());
    }

    /** Excludes subclasses of library classes too, such as collections and what Avro or Protobuf has generated. */
    static boolean hasDefaultMapping(Class<?> type) {
        for (Class<?> each = type.getSuperclass(); each != null; each = each.getSuperclass()) {
            if (Shape.isLibrary(each) && each != Object.class && each != Record.class && each != Enum.class) {
                return false;
            }
        }
        return !type.isPrimitive()
                && !Shape.isLibrary(type)
                && !Collection.class.isAssignableFrom(type)
                && !Map.class.isAssignableFrom(type)
                && !JacksonTrees.isAdapted(type)
                && !inherits(type, JsonbTypeAdapter.class)
                && !inherits(type, JsonbTypeDeserializer.class);
    }

    private Optional<String> whyNotCreated(Class<?> type) {
        Optional<Executable> creator = Creators.of(type);
        if (creator.isEmpty() && type.isRecord()) {
            boolean accessible = johnzon
                    || Modifier.isPublic(type.getModifiers())
                    || (CanonicalRecords.supports(type) && new ReadPlan(type).ambiguousRecord);
            return accessible ? Optional.empty() : Optional.of("it is not public. Make the record public.");
        }
        Optional<Executable> called = creator.or(() -> Stream.<Executable>of(type.getDeclaredConstructors())
                .filter(constructor -> constructor.getParameterCount() == 0)
                .findFirst());
        if (called.isEmpty()) {
            return type.isMemberClass() && !Modifier.isStatic(type.getModifiers())
                    ? Optional.of("it is an inner class. Make it static.")
                    : Optional.of("it has neither a creator nor a constructor without parameters. " + Creators.ADD_ONE);
        }
        int modifiers = called.get().getModifiers();
        boolean accessible = johnzon
                || Modifier.isPublic(modifiers & type.getModifiers())
                || (creator.isEmpty() && Modifier.isProtected(modifiers));
        return accessible
                ? Optional.empty()
                : Optional.of("the class or its " + (creator.isEmpty() ? "constructor without parameters" : "creator")
                        + " is not public. Make both public.");
    }

    private static Optional<String> whyNotSet(Class<?> type, Collection<ReadProperty> properties) {
        List<ReadProperty> unset = properties.stream()
                .filter(each -> each.field != null && each.type == null && !each.isTransient())
                .toList();
        if (Creators.hasUnnamedParameter(type) && (type.isRecord() || !unset.isEmpty())) {
            return Optional.of(Creators.UNNAMED);
        }
        // Without a constructor that takes values, final fields are constants.
        boolean takesValues = Stream.of(type.getDeclaredConstructors()).anyMatch(each -> each.getParameterCount() > 0);
        List<String> names = unset.stream()
                .filter(each -> takesValues || !each.isFinal())
                .map(each -> each.name)
                .toList();
        if (names.isEmpty() || properties.stream().anyMatch(each -> each.type != null)) {
            return Optional.empty();
        }
        return Optional.of(
                "its fields " + names + " are final or have no public getter or setter. " + Creators.ADD_ONE);
    }

    private static boolean hasOwnVisibility(Class<?> type) {
        return inherits(type, JsonbVisibility.class)
                || EventClasses.hierarchy(type).stream()
                        .anyMatch(each -> each.getPackage().isAnnotationPresent(JsonbVisibility.class));
    }

    private static boolean inherits(Class<?> type, Class<? extends Annotation> annotation) {
        return EventClasses.hierarchy(type).stream().anyMatch(each -> each.isAnnotationPresent(annotation));
    }

    private void reportUnreadable(Class<?> type, String reason) {
        String jackson = IgnoredAnnotations.tellJacksonHowToRead(type)
                ? " To read it by its Jackson annotations instead, " + ADD_JACKSON + "."
                : "";
        problems.add("JSON-B cannot read " + type.getName() + ": " + reason + jackson);
    }

    private void reportIgnored(Class<?> type, List<String> annotations) {
        if (annotations.isEmpty()) {
            withoutProblems.add(type);
        } else {
            String alternative = type.isEnum()
                    ? "give the enum a @JsonbTypeAdapter."
                    : "use JSON-B's annotations, such as @JsonbProperty, @JsonbTransient, @JsonbDateFormat or @JsonbTypeAdapter.";
            problems.add("JSON-B reads " + type.getName() + " and ignores Jackson's " + String.join(", ", annotations)
                    + ", so values can be missing or wrong. Either " + ADD_JACKSON + ", or " + alternative);
        }
    }
}
