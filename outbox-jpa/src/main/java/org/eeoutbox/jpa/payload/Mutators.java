package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members through which JSON-B sets state: those visible in writing, and the fields behind public getters. */
record Mutators(PropertyVisibilityStrategy writing) implements PropertyVisibilityStrategy {

    @Override
    public boolean isVisible(Field field) {
        return writing.isVisible(field) || isBehindGetter(field);
    }

    @Override
    public boolean isVisible(Method method) {
        return writing.isVisible(method);
    }

    /** Other private fields are never published, so no payload may set them. */
    static boolean isBehindGetter(Field field) {
        return Property.of(field.getDeclaringClass()).stream()
                        .anyMatch(property -> field.equals(property.field)
                                && !property.isTransient()
                                && property.getter != null
                                && beanName(property.getter).equals(field.getName()))
                && field.trySetAccessible();
    }

    /** The JSON names of the properties that hold state, and that JSON-B writes but is not known to read. */
    static List<String> doubtful(Class<?> type, Collection<Property> properties) {
        if (Modifier.isAbstract(type.getModifiers())) {
            return List.of();
        }
        // Without a field of another name, a getter that has no field is computed from the other properties.
        boolean hiddenState = properties.stream().anyMatch(each -> !each.isVisible() && !each.isTransient());
        return properties.stream()
                .filter(each -> each.isVisible() && !each.isTransient() && (each.field != null || hiddenState))
                .filter(each -> !isRead(type, each))
                .map(Mutators::writtenName)
                .toList();
    }

    /** The names in the source of the creator's parameters that take a property. They need javac's -parameters. */
    static List<String> parameterNames(Class<?> type, Property property) {
        return creators(type)
                .flatMap(creator -> Stream.of(creator.getParameters()))
                .filter(parameter -> jsonName(parameter, parameter.getName()).equals(writtenName(property)))
                .map(Parameter::getName)
                .toList();
    }

    static boolean isRead(Class<?> type, Property property) {
        String name = writtenName(property);
        Field field = property.field;
        // Where Yasson chooses among the constructors of a record, it takes the one without parameters or fails.
        boolean canonical = type.isRecord()
                && !hasCreator(type)
                && Stream.of(type.getDeclaredConstructors()).allMatch(each -> each.getParameterCount() > 0);
        if (canonical || !parameterNames(type, property).isEmpty()) {
            return true;
        }
        // Yasson calls no setter of a final field.
        if (field != null && Modifier.isFinal(field.getModifiers())) {
            return false;
        }
        return hasSetter(type, property)
                || (field != null
                        && jsonName(field, field.getName()).equals(name)
                        && (Modifier.isPublic(field.getModifiers()) || isBehindGetter(field))
                        && (property.getter == null
                                || property.getter.getReturnType() == Optional.class
                                || property.getter.getReturnType().isAssignableFrom(field.getType())));
    }

    /** Whether a property has a setter, including one that is marked {@code @JsonbTransient}. */
    private static boolean hasSetter(Class<?> type, Property property) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getName().startsWith("set") && method.getParameterCount() == 1)
                .filter(setter -> beanName(setter).equals(beanName(property)))
                .anyMatch(setter -> setter.isAnnotationPresent(JsonbTransient.class)
                        || jsonName(setter, jsonName(property.field, beanName(setter)))
                                .equals(writtenName(property)));
    }

    /** The JSON names that setters and creators take, which need not be those of any field or getter. */
    static List<String> acceptedNames(Class<?> type) {
        return Stream.concat(
                        Stream.of(type.getMethods())
                                .filter(method -> method.getName().startsWith("set") && method.getParameterCount() == 1)
                                .map(setter -> jsonName(setter, beanName(setter))),
                        creators(type)
                                .flatMap(creator -> Stream.of(creator.getParameters()))
                                .map(parameter -> jsonName(parameter, parameter.getName())))
                .toList();
    }

    static boolean hasCreator(Class<?> type) {
        return creators(type).findAny().isPresent();
    }

    private static Stream<Executable> creators(Class<?> type) {
        return Stream.<Executable>concat(
                        Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
                .filter(each -> each.isAnnotationPresent(JsonbCreator.class));
    }

    static String writtenName(Property property) {
        return property.annotations.stream()
                .filter(JsonbProperty.class::isInstance)
                .map(annotation -> ((JsonbProperty) annotation).value())
                .filter(name -> !name.isEmpty())
                .reduce(beanName(property), (ofField, ofGetter) -> ofGetter);
    }

    static String jsonName(@Nullable AnnotatedElement member, String otherwise) {
        JsonbProperty renamed = member == null ? null : member.getAnnotation(JsonbProperty.class);
        return renamed == null || renamed.value().isEmpty() ? otherwise : renamed.value();
    }

    static String beanName(Property property) {
        return property.getter == null || property.getter.getDeclaringClass().isRecord()
                ? property.name
                : beanName(property.getter);
    }

    /** As in JavaBeans, {@code getURL} gives {@code URL}. */
    static String beanName(Method accessor) {
        String name = accessor.getName().replaceFirst("get|is|set", "");
        return name.matches("|\\p{Lu}{2}.*") ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
}
