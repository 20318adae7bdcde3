package org.eeoutbox.jpa.payload;

import jakarta.json.JsonValue;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.BeanProperty;
import org.eeoutbox.internal.payload.BeanProperty.Input;
import org.eeoutbox.internal.payload.BeanProperty.Output;
import org.eeoutbox.internal.payload.BeanShape;
import org.eeoutbox.internal.payload.ExactValues;
import org.eeoutbox.internal.payload.ValueShape;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.Nullable;

/** Describes how JSON-B maps types. What the application converts has no shape. Thread-safe. */
final class JsonbShapes {

    /** A class, and what its type variables stand for. */
    private record Use(Class<?> type, Map<Type, Type> variables) {}

    /** What applies to the values of one property. */
    private record Scope(Map<Type, Type> variables, LocaleFormats.@Nullable Mapped property) {}

    private final Map<Type, ValueShape> roots = new ConcurrentHashMap<>();
    private final Map<Use, ValueShape> classes = new ConcurrentHashMap<>();

    /** Returns the shape of a payload. */
    ValueShape of(Type type) {
        return roots.computeIfAbsent(
                type,
                // Johnzon's own annotations may rename or convert anything.
                any -> JohnzonRules.needsJohnzon(type) ? ValueShape.ANY : of(type, new Scope(Map.of(), null)));
    }

    private ValueShape of(Type declared, Scope scope) {
        Type type = scope.variables().getOrDefault(declared, declared);
        Class<?> raw = type instanceof GenericArrayType ? Object[].class : Types.raw(type);
        if (raw == Object.class || JsonValue.class.isAssignableFrom(raw) || isConverted(raw)) {
            return ValueShape.ANY;
        }
        if (raw == Optional.class) {
            return of(argument(type, 0), scope);
        }
        if (raw.isArray()) {
            Type element =
                    type instanceof GenericArrayType array ? array.getGenericComponentType() : raw.getComponentType();
            return new ValueShape.Elements(raw, of(element, scope));
        }
        if (Map.class.isAssignableFrom(raw)) {
            return Shape.isLibrary(raw)
                    ? new ValueShape.Entries(of(argument(type, 0), scope), of(argument(type, 1), scope))
                    : ValueShape.ANY;
        }
        if (raw == Iterable.class || Collection.class.isAssignableFrom(raw)) {
            return new ValueShape.Elements(raw, Shape.isLibrary(raw) ? of(argument(type, 0), scope) : ValueShape.ANY);
        }
        if (raw.isPrimitive() || raw.isEnum() || Shape.isLibrary(raw)) {
            return scalar(raw, scope.property());
        }
        return ofClass(raw, bind(type, scope.variables()));
    }

    private static ValueShape scalar(Class<?> type, LocaleFormats.@Nullable Mapped property) {
        if (JdkValues.reads(type) || type == AtomicBoolean.class) {
            // These are read from an object, or by an adapter that rejects what does not fit.
            return new ValueShape.Scalar(type, token -> true, /* formatted= */ false);
        }
        if (property == null) {
            return ExactValues.JSONB.of(type);
        }
        List<JsonbDateFormat> formats = property.formats(JsonbDateFormat.class);
        if (LocaleFormats.isDate(type) && !formats.isEmpty()) {
            JsonbDateFormat reading = formats.getLast();
            return ExactValues.JSONB.ofDate(type, reading.value(), Locale.forLanguageTag(reading.locale()));
        }
        return FormattedNumbers.of(type, property).orElseGet(() -> ExactValues.JSONB.of(type));
    }

    private static boolean isConverted(Class<?> type) {
        return JacksonTrees.isAdapted(type)
                || EventClasses.hierarchy(type).stream()
                        .flatMap(each -> Stream.of(each.getAnnotations()))
                        .anyMatch(JsonbShapes::converts);
    }

    static boolean converts(Annotation annotation) {
        return annotation instanceof JsonbTypeAdapter
                || annotation instanceof JsonbTypeDeserializer
                || annotation instanceof JsonbTypeSerializer;
    }

    private ValueShape ofClass(Class<?> type, Map<Type, Type> variables) {
        return classes.computeIfAbsent(new Use(type, variables), use -> {
            try {
                BeanShape bean = bean(type, variables);
                JsonbTypeInfo info = type.getDeclaredAnnotation(JsonbTypeInfo.class);
                return info == null
                        ? bean
                        : new ValueShape.Choice(type, key(info), bean, alias -> subtype(info, alias, bean, variables));
            } catch (TypeNotPresentException | LinkageError e) {
                // The class names an absent optional dependency, so JSON-B cannot reflect on it either.
                return ValueShape.ANY;
            }
        });
    }

    private @Nullable ValueShape subtype(JsonbTypeInfo info, String alias, BeanShape own, Map<Type, Type> variables) {
        for (JsonbSubtype each : info.value()) {
            if (each.alias().equals(alias)) {
                return each.type() == own.type() ? own : of(each.type(), new Scope(variables, null));
            }
        }
        return null;
    }

    private static String key(JsonbTypeInfo info) {
        return info.key().isEmpty() ? JsonbTypeInfo.DEFAULT_KEY_NAME : info.key();
    }

    private BeanShape bean(Class<?> type, Map<Type, Type> own) {
        Map<Type, Type> variables = new HashMap<>(own);
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            variables.putAll(bind(each.getGenericSuperclass(), variables));
        }
        JsonbClass model = new JsonbClass(type);
        Set<String> ignored = new HashSet<>();
        Map<String, Property> written = new HashMap<>();
        for (Property property : model.all()) {
            ignored.add(property.writtenName());
            ignored.add(property.parameter == null ? property.setterName() : property.parameterName());
            if (property.isWritten()) {
                written.put(property.writtenName(), property);
            }
        }
        EventClasses.hierarchy(type).stream()
                .flatMap(each -> Stream.ofNullable(each.getAnnotation(JsonbTypeInfo.class)))
                .forEach(info -> ignored.add(key(info)));
        Map<String, Property> read = model.read;
        Set<String> names = new TreeSet<>(read.keySet());
        names.addAll(written.keySet());
        List<BeanProperty> properties = new ArrayList<>();
        names.forEach(name -> properties.add(property(type, name, read.get(name), written.get(name), variables)));
        return new BeanShape(type, properties, ignored, BeanShape.Names.EXACT);
    }

    private BeanProperty property(
            Class<?> owner,
            String name,
            @Nullable Property read,
            @Nullable Property written,
            Map<Type, Type> variables) {
        List<Annotation> annotations = new ArrayList<>();
        Type type = Object.class;
        Output output = null;
        if (written != null) {
            annotations.addAll(written.annotations);
            type = written.type();
            AccessibleObject accessor = written.getter != null ? written.getter : Objects.requireNonNull(written.field);
            output = new Output(accessor, /* omitsOnlyNull= */ true);
        }
        Input input = Input.NONE;
        if (read != null && read.readType != null) {
            annotations.addAll(read.readAnnotations());
            type = read.readType;
            input = read.parameter != null || owner.isRecord() ? Input.CREATOR : Input.SETTER;
        }
        Class<?> declaring = read != null && read.field != null ? read.field.getDeclaringClass() : owner;
        var mapped = new LocaleFormats.Mapped(declaring, name, type, annotations);
        return new BeanProperty(
                owner,
                List.of(name),
                input,
                output,
                () -> annotations.stream().anyMatch(JsonbShapes::converts)
                        ? ValueShape.ANY
                        : of(mapped.type(), new Scope(variables, mapped)));
    }

    private static Map<Type, Type> bind(@Nullable Type type, Map<Type, Type> outer) {
        Map<Type, Type> variables = new HashMap<>();
        if (type instanceof ParameterizedType generic) {
            TypeVariable<?>[] parameters = Types.raw(generic).getTypeParameters();
            for (int i = 0; i < parameters.length; i++) {
                Type argument = argument(generic, i);
                Type bound = outer.getOrDefault(argument, argument);
                // In a class that refers to itself, an argument such as List<T> could resolve without end.
                variables.put(parameters[i], hasVariable(bound) ? Object.class : bound);
            }
        }
        return variables;
    }

    private static boolean hasVariable(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments()).anyMatch(JsonbShapes::hasVariable);
        }
        return type instanceof WildcardType wildcard
                ? hasVariable(wildcard.getUpperBounds()[0])
                : !(type instanceof Class<?>);
    }

    static Type argument(Type type, int index) {
        List<Type> arguments =
                type instanceof ParameterizedType generic ? List.of(generic.getActualTypeArguments()) : List.of();
        Type argument = index < arguments.size() ? arguments.get(index) : Object.class;
        return argument instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : argument;
    }
}
