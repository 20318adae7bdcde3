package org.eeoutbox.jpa.payload;

import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import jakarta.persistence.Entity;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.ExposedField;
import org.eeoutbox.internal.reflect.EventClasses;
import org.jspecify.annotations.Nullable;

/** The members through which an object of one class leads to other objects. Not changed after its construction. */
final class Shape {

    /** Matches library classes whose internals hold schemas, sessions and class loaders rather than an event's data. */
    private static final Pattern LIBRARY = Pattern.compile(
            "(java|javax|jakarta|jdk|sun|com\\.sun|groovy\\.lang"
                    + "|com\\.google\\.protobuf|org\\.(apache\\.(avro|johnzon)|hibernate|jboss\\.weld|eclipse\\.(persistence|parsson)))\\..*");

    /** What JSON-B writes by its default mapping. */
    final List<AccessibleObject> written = new ArrayList<>();

    /** What JSON-B does not write as it is, but an adapter or another getter may reveal. */
    final List<AccessibleObject> indirect = new ArrayList<>();

    /** What an unknown serializer may write. */
    final List<AccessibleObject> reachable = new ArrayList<>();

    /** The JSON-B adapters in use, whose type arguments name the classes that are written instead. */
    final List<Class<?>> adapters = new ArrayList<>();

    /** The text components of a record. JSON-B writes the field, also if the accessor masks it. */
    final Map<Field, Method> accessors = new HashMap<>();

    final List<String> problems = new ArrayList<>();

    /** What is probably not written as its author meant. Strict mode accepts it. */
    final List<String> warnings = new ArrayList<>();

    /** The formats that follow the JVM's locale. The deployment refuses those that it can see. */
    final List<String> localeFormats = new ArrayList<>();

    /** The hidden fields that are published. Each also has a warning. */
    final List<ExposedField> exposed = new ArrayList<>();

    /** Whether it is a subclass that Hibernate has generated to load an entity lazily. */
    final boolean hibernateProxy;

    /** Whether application code, or the adapter for Jackson's trees, decides what JSON-B writes. */
    final boolean customised;

    Shape(Class<?> type) {
        customised = JacksonTrees.isAdapted(type)
                || JsonbClass.inherits(type, JsonbTypeAdapter.class)
                || JsonbClass.inherits(type, JsonbTypeSerializer.class)
                || JsonbClass.hasOwnVisibility(type);
        hibernateProxy = Stream.of(type.getInterfaces())
                .anyMatch(each -> each.getName().equals("org.hibernate.proxy.HibernateProxy"));
        EventClasses.hierarchy(type).forEach(owner -> addAdapters(List.of(owner.getAnnotations())));
        if (Enum.class.isAssignableFrom(type)) {
            return;
        }
        Collection<Property> properties;
        try {
            properties = new JsonbClass(type).declared;
        } catch (LinkageError e) {
            // A library's class that names an absent optional dependency. No serializer can reflect on it either.
            return;
        }
        if (!Collection.class.isAssignableFrom(type) && !Map.class.isAssignableFrom(type)) {
            properties.forEach(property -> add(property, type.isAnnotationPresent(Entity.class)));

            if (!customised) {
                warnings.addAll(UnpairedAnnotations.of(type, properties, exposed));
                localeFormats.addAll(LocaleFormats.ofNumbers(type));
            }
        }
        EventClasses.hierarchy(type).stream()
                .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
                .filter(method -> isJacksonGetter(method) && !reachable.contains(method))
                .forEach(method -> add(reachable, method));
        problems.addAll(MappingProblems.of(type, properties, customised));
    }

    private void add(Property property, boolean entity) {
        if (!property.isTransient()) {
            addAdapters(property.annotations);
            boolean adapted = property.has(JsonbTypeAdapter.class) || property.has(JsonbTypeSerializer.class);
            add(
                    property.isVisible() && !adapted ? written : indirect,
                    property.getter != null ? property.getter : property.field);
            if (!adapted
                    && property.field != null
                    && property.field.getDeclaringClass().isRecord()) {
                addAccessor(property.field);
            }
            if (property.getter != null
                    && property.field != null
                    && !property.field.getType().equals(property.getter.getReturnType())) {
                add(indirect, property.field);
            }
        }
        boolean omitted = property.isTransient() || MappingProblems.isIgnoredByJackson(property);
        if (!omitted) {
            add(reachable, property.getter);
        }
        // An entity's omitted association may be lazy, and reading it would load it.
        if (!omitted || !entity) {
            add(reachable, property.field);
        }
    }

    private static void add(List<AccessibleObject> members, @Nullable AccessibleObject member) {
        if (member != null
                && !isScalar(member instanceof Field field ? field.getType() : ((Method) member).getReturnType())
                && member.trySetAccessible()) {
            members.add(member);
        }
    }

    private void addAccessor(Field field) {
        for (RecordComponent component : field.getDeclaringClass().getRecordComponents()) {
            Method accessor = component.getAccessor();
            if (component.getName().equals(field.getName())
                    && field.getType() == String.class
                    && field.trySetAccessible()
                    && accessor.trySetAccessible()) {
                accessors.put(field, accessor);
            }
        }
    }

    private void addAdapters(List<Annotation> annotations) {
        for (Annotation annotation : annotations) {
            if (annotation instanceof JsonbTypeAdapter adapter) {
                adapters.add(adapter.value());
            }
        }
    }

    /** With one of these annotations, Jackson calls a method of any name and visibility. */
    private static boolean isJacksonGetter(Method method) {
        return method.getParameterCount() == 0
                && !Modifier.isStatic(method.getModifiers())
                && Stream.of(method.getAnnotations())
                        .map(annotation -> annotation.annotationType().getSimpleName())
                        .anyMatch(name -> name.matches(
                                "Json(Property|(Any)?Getter|(Raw)?Value|Serialize|Unwrapped|View|Format|TypeInfo)"))
                && Stream.of(method.getAnnotations())
                        .noneMatch(annotation ->
                                annotation.annotationType().getSimpleName().equals("JsonIgnore"));
    }

    static boolean isLibrary(Class<?> type) {
        return LIBRARY.matcher(type.getName()).matches();
    }

    /** The common types that hold no other object. Only a shortcut: the others turn out to have no members. */
    static boolean isScalar(Class<?> type) {
        return type.isPrimitive()
                || type == String.class
                || type == Boolean.class
                || type == UUID.class
                || (type.getClassLoader() == null
                        && (type.getSuperclass() == Number.class || TemporalAccessor.class.isAssignableFrom(type)));
    }
}
