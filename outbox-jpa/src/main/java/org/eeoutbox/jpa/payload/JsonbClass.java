package org.eeoutbox.jpa.payload;

import static java.util.Objects.requireNonNullElse;

import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbVisibility;
import java.lang.annotation.Annotation;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.WovenFields;
import org.jspecify.annotations.Nullable;

/** How JSON-B writes and reads one class, inherited members included. Every check asks this model. Not changed after its construction. */
final class JsonbClass {

    final Class<?> type;

    /** The constructor or factory method to which JSON-B passes values; null if the class names none. */
    final @Nullable Executable creator;

    /** The properties that have a field or a getter. */
    final List<Property> declared;

    /** The properties whose values reach an instance, by their names in JSON. */
    final Map<String, Property> read = new HashMap<>();

    private final Map<String, Property> byName = new TreeMap<>();

    JsonbClass(Class<?> type) {
        this.type = type;
        this.creator = Creators.of(type).orElse(null);
        addFields();
        EventClasses.hierarchy(type)
                .forEach(owner -> List.of(owner.getDeclaredMethods()).forEach(this::addGetter));
        declared = List.copyOf(byName.values());
        EventClasses.hierarchy(type).stream()
                .filter(owner -> !Shape.isLibrary(owner))
                .forEach(owner -> List.of(owner.getDeclaredMethods()).forEach(this::addSetter));
        if (creator != null) {
            addParameters(creator);
        }
        boolean ownVisibility = hasOwnVisibility(type);
        all().forEach(property -> decideInput(property, ownVisibility));
    }

    /** Includes the properties that only a setter or the creator takes. */
    Collection<Property> all() {
        return byName.values();
    }

    static boolean inherits(Class<?> type, Class<? extends Annotation> annotation) {
        return EventClasses.hierarchy(type).stream().anyMatch(each -> each.isAnnotationPresent(annotation));
    }

    /** Whether the application's own strategy decides which members JSON-B uses. It is taken to show all fields. */
    static boolean hasOwnVisibility(Class<?> type) {
        return inherits(type, JsonbVisibility.class)
                || EventClasses.hierarchy(type).stream()
                        .anyMatch(each -> each.getPackage() != null
                                && each.getPackage().isAnnotationPresent(JsonbVisibility.class));
    }

    private void addFields() {
        for (Class<?> owner = type; owner != null && !Shape.isLibrary(owner); owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && !WovenFields.includes(field)) {
                    // A field that a subclass hides is a property of its own.
                    String name = field.getName();
                    Property property = new Property(name);
                    property.field = field;
                    property.annotations.addAll(List.of(field.getAnnotations()));
                    byName.put(byName.containsKey(name) ? owner.getName() + "." + name : name, property);
                }
            }
        }
    }

    private void addGetter(Method method) {
        int modifiers = method.getModifiers();
        if (method.getParameterCount() > 0 || Modifier.isStatic(modifiers) || !Modifier.isPublic(modifiers)) {
            return;
        }
        Property property = byName.get(method.getName());
        if (method.getName().matches("(get|is).*") && mayReturnApplicationObject(method)) {
            // JSON-B writes isOpen() as "open", as intended, but issuer() as "suer", except in a record.
            boolean misread = method.getName().matches("(get|is)\\p{Ll}.*")
                    && !method.getDeclaringClass().isRecord();
            if (property == null || property.getter != null || misread) {
                property = holderOf(Property.beanName(method));
            }
            if (property.getter == null) {
                property.getter = method;
            }
        }
        if (property != null) {
            property.annotations.addAll(List.of(method.getAnnotations()));
        }
    }

    /** The field {@code eTag} holds the value of {@code getETag()}. */
    private Property holderOf(String beanName) {
        String lowered = beanName.isEmpty() ? "" : Character.toLowerCase(beanName.charAt(0)) + beanName.substring(1);
        return byName.computeIfAbsent(
                byName.containsKey(lowered) && !byName.containsKey(beanName) ? lowered : beanName, Property::new);
    }

    /** Of a library's getters only those such as {@code EventObject.getSource} and {@code Throwable.getCause}. */
    private static boolean mayReturnApplicationObject(Method getter) {
        return !Shape.isLibrary(getter.getDeclaringClass())
                || (!getter.getName().equals("get")
                        && (getter.getReturnType() == Object.class || getter.getReturnType() == Throwable.class));
    }

    private void addSetter(Method method) {
        if (!method.getName().startsWith("set")
                || method.getParameterCount() != 1
                || method.isSynthetic()
                || Modifier.isStatic(method.getModifiers())
                || !Modifier.isPublic(method.getModifiers())) {
            return;
        }
        String name = Property.beanName(method);
        Property property = byName.getOrDefault(
                name,
                declared.stream()
                        .filter(each -> each.beanName().equals(name))
                        .findFirst()
                        .orElse(null));
        if (property == null) {
            property = byName.computeIfAbsent(name, Property::new);
        }
        property.inputAnnotations.addAll(List.of(method.getAnnotations()));
        if (property.setter == null || method.isAnnotationPresent(JsonbProperty.class)) {
            property.setter = method;
        }
    }

    private void addParameters(Executable creator) {
        Parameter[] parameters = creator.getParameters();
        for (int i = 0; i < parameters.length; i++) {
            String name = Creators.parameterName(creator, i);
            if (name != null) {
                Property property = byName.computeIfAbsent(name, Property::new);
                property.inputAnnotations.addAll(List.of(parameters[i].getAnnotations()));
                property.parameter = parameters[i];
            }
        }
    }

    private void decideInput(Property property, boolean ownVisibility) {
        Field field = property.pairedField();
        // Yasson calls no setter of a final field.
        if (field == null || !property.isFinal()) {
            if (property.setter != null) {
                property.readType = property.setter.getGenericParameterTypes()[0];
            } else if (field != null
                    && (ownVisibility || Modifier.isPublic(field.getModifiers()) || property.isBehindGetter())) {
                property.readType = field.getGenericType();
            }
        }
        if (property.isRead()) {
            read.putIfAbsent(property.setterName(), property);
        }
        String unpaired = property.unpairedName();
        if (unpaired != null) {
            property.readType = requireNonNullElse(property.readType, property.type());
            read.putIfAbsent(unpaired, property);
        }
        if (property.parameter != null || (field != null && type.isRecord())) {
            property.readType =
                    property.parameter != null ? property.parameter.getParameterizedType() : property.type();
            if (property.isRead()) {
                read.put(property.parameterName(), property);
            }
        }
    }

    /** The creator's parameter that takes a written property's value. */
    Optional<Parameter> parameterFor(Property written) {
        return Optional.ofNullable(read.get(written.writtenName())).map(reader -> reader.parameter);
    }

    /** Whether what JSON-B writes for a property arrives, or is meant not to, as its setter says. */
    boolean restores(Property property) {
        if (parameterFor(property).isPresent()
                || (property.setter != null && property.isReadWith(JsonbTransient.class))) {
            return true;
        }
        if (type.isRecord()) {
            // Where Yasson chooses among the constructors of a record, it takes the one without parameters or fails.
            return creator == null
                    && Stream.of(type.getDeclaredConstructors()).allMatch(each -> each.getParameterCount() > 0);
        }
        Property reader = read.get(property.writtenName());
        Method getter = property.getter;
        return reader != null
                && (reader.setter != null
                        || getter == null
                        || getter.getReturnType() == Optional.class
                        || (reader.field != null && getter.getReturnType().isAssignableFrom(reader.field.getType())));
    }

    /** The JSON names of those among some properties that hold state, and that JSON-B writes but is not known to read. */
    List<String> doubtful(Collection<Property> properties) {
        if (Modifier.isAbstract(type.getModifiers())) {
            return List.of();
        }
        // Without a field of another name, a getter that has no field is computed from the other properties.
        boolean hiddenState = properties.stream().anyMatch(each -> !each.isVisible() && !each.isTransient());
        return properties.stream()
                .filter(each -> each.isWritten() && (each.field != null || hiddenState) && !restores(each))
                .map(Property::writtenName)
                .toList();
    }
}
