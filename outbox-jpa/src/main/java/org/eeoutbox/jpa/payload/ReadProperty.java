package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbVisibility;
import java.lang.annotation.Annotation;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.internal.reflect.EventClasses;
import org.jspecify.annotations.Nullable;

/** The field, accessors and creator parameter of one name. Unlike {@link Property}, it describes reading, which needs no getter. */
final class ReadProperty {

    final String name;
    final List<Annotation> annotations = new ArrayList<>();

    @Nullable
    Field field;

    /** The type that JSON-B reads the value as; null if it cannot set the property. */
    @Nullable
    Type type;

    /** Whether a method of this name takes a value, even if JSON-B does not call it. */
    boolean hasMutator;

    /** The setter that JSON-B calls. */
    @Nullable
    Method setter;

    boolean hasGetter;

    /** Whether JSON-B's creator takes it. */
    boolean isParameter;

    private ReadProperty(String name) {
        this.name = name;
    }

    /** All properties of a class, inherited ones included. */
    static Collection<ReadProperty> of(Class<?> owner) {
        Map<String, ReadProperty> found = new TreeMap<>();
        for (Property written : Property.of(owner)) {
            found.computeIfAbsent(written.name, ReadProperty::new).add(written);
        }
        for (Class<?> each : EventClasses.hierarchy(owner)) {
            if (!Shape.isLibrary(each)) {
                List.of(each.getDeclaredMethods()).forEach(method -> addMutator(method, found));
            }
        }
        Creators.of(owner).ifPresent(creator -> addParameters(creator, found));
        if (hasOwnVisibility(owner)) {
            for (ReadProperty property : found.values()) {
                if (property.type == null && property.field != null && !property.isFinal()) {
                    property.type = property.field.getGenericType();
                }
            }
        }
        return found.values();
    }

    /** Whether the application's own strategy decides which members JSON-B uses. It is taken to show all fields. */
    static boolean hasOwnVisibility(Class<?> type) {
        return EventClasses.hierarchy(type).stream()
                .anyMatch(each -> each.isAnnotationPresent(JsonbVisibility.class)
                        || (each.getPackage() != null && each.getPackage().isAnnotationPresent(JsonbVisibility.class)));
    }

    private void add(Property written) {
        annotations.addAll(written.annotations);
        hasGetter |= written.getter != null;
        Field own = written.field;
        if (own != null) {
            field = own;
            if (own.getDeclaringClass().isRecord() || (written.isVisible() && !isFinal())) {
                type = own.getGenericType();
            }
        }
    }

    private static void addMutator(Method method, Map<String, ReadProperty> found) {
        if (method.getParameterCount() == 0 || method.isSynthetic() || Modifier.isStatic(method.getModifiers())) {
            return;
        }
        boolean setter = method.getName().startsWith("set") && method.getParameterCount() == 1;
        ReadProperty property =
                found.computeIfAbsent(setter ? Mutators.beanName(method) : method.getName(), ReadProperty::new);
        property.hasMutator = true;
        property.annotations.addAll(List.of(method.getAnnotations()));
        if (setter && Modifier.isPublic(method.getModifiers()) && !property.isFinal()) {
            property.type = method.getGenericParameterTypes()[0];
            if (property.setter == null || method.isAnnotationPresent(JsonbProperty.class)) {
                property.setter = method;
            }
        }
    }

    private static void addParameters(Executable creator, Map<String, ReadProperty> found) {
        Parameter[] parameters = creator.getParameters();
        for (int i = 0; i < parameters.length; i++) {
            String name = Creators.parameterName(creator, i);
            if (name != null) {
                ReadProperty property = found.computeIfAbsent(name, ReadProperty::new);
                property.annotations.addAll(List.of(parameters[i].getAnnotations()));
                property.type = parameters[i].getParameterizedType();
                property.isParameter = true;
            }
        }
    }

    boolean has(Class<? extends Annotation> annotation) {
        return annotations.stream().anyMatch(annotation::isInstance);
    }

    boolean isFinal() {
        return field != null && Modifier.isFinal(field.getModifiers());
    }

    boolean isTransient() {
        return has(JsonbTransient.class) || (field != null && Modifier.isTransient(field.getModifiers()));
    }

    /** Whether the application's own code reads the value. */
    boolean isConverted() {
        return has(JsonbTypeAdapter.class) || has(JsonbTypeDeserializer.class);
    }

    /** The name under which JSON-B looks for the value. */
    String jsonName() {
        String result = name;
        for (Annotation annotation : annotations) {
            if (annotation instanceof JsonbProperty renamed && !renamed.value().isEmpty()) {
                result = renamed.value();
            }
        }
        return result;
    }
}
