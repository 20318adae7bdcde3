package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.reflect.Types;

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

    private final boolean johnzon;
    private final boolean writtenByJsonb;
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
        for (Parts.Part part : Parts.of(type, Parts.Direction.READING, ConsumedClassCheck::isCertainlyRead)) {
            check.visitClass(part.raw());
            if (!johnzon) {
                ProviderLimits.problem(part).ifPresent(check.problems::add);
            }
        }
        check.beans.forEach(bean -> check.problems.addAll(LocaleFormats.ofNumbers(bean)));
        if (datesByJohnzon) {
            check.problems.addAll(LocaleFormats.ofDates(check.beans));
        }
        return List.copyOf(check.problems);
    }

    private static boolean isCertainlyRead(JsonbClass owner, Property property) {
        return hasDefaultMapping(owner.type) && !isConvenienceSetter(property, owner.all());
    }

    private void visitClass(Class<?> type) {
        if (!hasDefaultMapping(type)) {
            return;
        }
        if (type.isEnum()) {
            checkForeign(type, List.of());
        } else if (Modifier.isAbstract(type.getModifiers())) {
            if (!JsonbClass.inherits(type, JsonbTypeInfo.class)) {
                reportUnreadable(
                        type, "it is abstract. Declare a concrete class, or list the subclasses in @JsonbTypeInfo.");
            }
        } else if (!type.isAnnotationPresent(JsonbTypeInfo.class) && beans.add(type)) {
            Collection<Property> properties = new JsonbClass(type).all();
            whyNotCreated(type)
                    .or(() -> whyNotSet(type, properties))
                    .ifPresentOrElse(reason -> reportUnreadable(type, reason), () -> checkForeign(type, properties));
        }
    }

    /**
     * Whether a setter serves only the application's code, as {@code setPrice(Money)} does beside a property {@code cents}. Neither library can
     * create its argument, and the other properties fill all fields.
     */
    private static boolean isConvenienceSetter(Property property, Collection<Property> all) {
        if (property.readType == null
                || property.field != null
                || property.getter != null
                || property.parameter != null
                || property.inputAnnotations.stream()
                        .anyMatch(each -> each.annotationType().getSimpleName().startsWith("Json"))) {
            return false;
        }
        Class<?> argument = elementClass(property.readType);
        boolean creatable = argument.isRecord()
                || argument.isEnum()
                || !hasDefaultMapping(argument)
                || Creators.of(argument).isPresent()
                || JsonbClass.inherits(argument, JsonbTypeInfo.class)
                || JacksonAnnotations.areIn(argument)
                || (!Modifier.isAbstract(argument.getModifiers())
                        && Stream.of(argument.getDeclaredConstructors())
                                .anyMatch(each -> each.getParameterCount() == 0));
        return !creatable
                && all.stream()
                        .noneMatch(each ->
                                each.field != null && each.readType == null && !each.isTransient() && !each.isFinal());
    }

    /** The class of a value, or of the elements of an array, a collection or an optional. */
    private static Class<?> elementClass(Type type) {
        Class<?> raw = Types.raw(type);
        if (raw.isArray()) {
            return elementClass(raw.getComponentType());
        }
        return Parts.isContainer(raw) && raw.getTypeParameters().length == 1
                ? elementClass(JsonbShapes.argument(type, 0))
                : raw;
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
                && !JsonbClass.inherits(type, JsonbTypeAdapter.class)
                && !JsonbClass.inherits(type, JsonbTypeDeserializer.class);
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

    private static Optional<String> whyNotSet(Class<?> type, Collection<Property> properties) {
        List<Property> unset = properties.stream()
                .filter(each -> each.field != null && each.readType == null && !each.isTransient())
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
        if (names.isEmpty() || properties.stream().anyMatch(each -> each.readType != null)) {
            return Optional.empty();
        }
        return Optional.of(
                "its fields " + names + " are final or have no public getter or setter. " + Creators.ADD_ONE);
    }

    private void reportUnreadable(Class<?> type, String reason) {
        String jackson = JacksonAnnotations.areIn(type)
                ? " To read it by its Jackson annotations instead, " + ADD_JACKSON + "."
                : "";
        problems.add("JSON-B cannot read " + type.getName() + ": " + reason + jackson);
    }

    /** Checks a class whose payloads another library may have written. */
    private void checkForeign(Class<?> type, Collection<Property> properties) {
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
    private static boolean isFinalState(Property property) {
        Field field = property.field;
        if (field == null
                || !property.isFinal()
                || property.isTransient()
                || property.annotations.stream()
                        .anyMatch(each -> MappingProblems.jacksonName(each).equals("JsonIgnore"))) {
            return false;
        }
        Class<?> value = field.getType();
        return (property.getter != null || Modifier.isPublic(field.getModifiers()))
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
