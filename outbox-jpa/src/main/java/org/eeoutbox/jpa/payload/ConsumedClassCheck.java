package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.annotation.Annotation;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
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
import org.eeoutbox.internal.reflect.EventClasses;

/**
 * Finds the parts of a consumer's class that JSON-B cannot read, or that have annotations of Jackson which it would ignore. A finding can fail the
 * deployment, so it follows only what JSON-B sets, and accepts fields that may be constant or derived.
 *
 * <p>The check skips what an adapter, a deserializer or a payload format reads. It accepts Jackson's annotations on an
 * event that the application itself both writes and reads with JSON-B.
 */
final class ConsumedClassCheck {

    private static final String ADD_JACKSON = "add the dependency org.eeoutbox:outbox-jackson"
            + " (Jackson then reads and writes all events, and ignores @JsonbCreator and @JsonbProperty)";

    /** A type argument, with the arguments of the class in which it was written. */
    private record Argument(Type type, Map<Type, Argument> scope) {}

    private final boolean johnzon;
    private final boolean writtenByJsonb;
    private final Set<Type> visited = new HashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final AcceptedClasses accepted;
    private final Set<Class<?>> beans = new LinkedHashSet<>();

    private ConsumedClassCheck(boolean johnzon, boolean writtenByJsonb, AcceptedClasses accepted) {
        this.johnzon = johnzon;
        this.writtenByJsonb = writtenByJsonb;
        this.accepted = accepted;
    }

    /** Returns one message for each problem. Johnzon's date patterns are checked only if it reads the class. */
    static List<String> problems(
            Type type, boolean johnzon, boolean datesByJohnzon, boolean writtenByJsonb, Config config) {
        ConsumedClassCheck check = new ConsumedClassCheck(johnzon, writtenByJsonb, new AcceptedClasses(config));
        check.visit(type, Map.of());
        check.beans.forEach(bean -> check.problems.addAll(LocaleFormats.ofNumbers(bean)));
        if (datesByJohnzon) {
            check.problems.addAll(LocaleFormats.ofDates(check.beans));
        }
        return List.copyOf(check.problems);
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
                if (arguments[0] instanceof Class<?> key && key.isEnum()) {
                    visit(key, scope);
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
            checkForeign(type, List.of());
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
        Optional<String> reason = whyNotCreated(type).or(() -> whyNotSet(type, properties));
        if (reason.isPresent()) {
            reportUnreadable(type, reason.get());
        } else {
            checkForeign(type, properties);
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
                || JacksonAnnotations.areIn(argument)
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

    private static boolean inherits(Class<?> type, Class<? extends Annotation> annotation) {
        return EventClasses.hierarchy(type).stream().anyMatch(each -> each.isAnnotationPresent(annotation));
    }

    private void reportUnreadable(Class<?> type, String reason) {
        String jackson = JacksonAnnotations.areIn(type)
                ? " To read it by its Jackson annotations instead, " + ADD_JACKSON + "."
                : "";
        problems.add("JSON-B cannot read " + type.getName() + ": " + reason + jackson);
    }

    /** Checks a class whose payloads another library may have written. */
    private void checkForeign(Class<?> type, Collection<ReadProperty> properties) {
        if (writtenByJsonb || accepted.contains(type)) {
            return;
        }
        List<String> ignored = JacksonAnnotations.ignoredIn(type, JacksonAnnotations.Direction.READING);
        List<String> unset = properties.stream()
                .filter(each -> Creators.of(type).isEmpty() && !type.isRecord() && isFinalState(each))
                .map(each -> each.name)
                .toList();
        if (!ignored.isEmpty()) {
            problems.add("JSON-B reads " + type.getName() + " and ignores Jackson's " + String.join(", ", ignored)
                    + ", so values can be missing or wrong. " + fixFor(type) + AcceptedClasses.ifMeant(type));
        } else if (!unset.isEmpty()) {
            problems.add("JSON-B does not set the final fields " + unset + " of " + type.getName()
                    + ". Remove 'final', or " + ADD_JACKSON + "." + AcceptedClasses.ifMeant(type));
        }
    }

    /** A final text, number or enum may be a constant. If it is not, the delivery fails and names it. */
    private static boolean isFinalState(ReadProperty property) {
        Field field = property.field;
        if (field == null
                || !property.isFinal()
                || property.isTransient()
                || property.annotations.stream()
                        .anyMatch(each -> MappingProblems.jacksonName(each).equals("JsonIgnore"))) {
            return false;
        }
        Class<?> value = field.getType();
        return (property.hasGetter || Modifier.isPublic(field.getModifiers()))
                && !(value.isPrimitive() || value.isEnum() || value == String.class || value == Integer.class);
    }

    /** The ways out for a class with annotations of Jackson. */
    static String fixFor(Class<?> type) {
        return "Either " + ADD_JACKSON + ", or "
                + (type.isEnum()
                        ? "give the enum a @JsonbTypeAdapter."
                        : "put JSON-B's annotations beside them, such as @JsonbProperty, @JsonbTransient, @JsonbDateFormat or"
                                + " @JsonbTypeAdapter. For a field such as isPaid or eTag, put them on its accessors.");
    }
}
