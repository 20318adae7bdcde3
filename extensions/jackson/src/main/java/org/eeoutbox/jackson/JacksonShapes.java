package org.eeoutbox.jackson;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.BeanProperty;
import org.eeoutbox.internal.payload.BeanProperty.Input;
import org.eeoutbox.internal.payload.BeanProperty.Output;
import org.eeoutbox.internal.payload.BeanShape;
import org.eeoutbox.internal.payload.BeanShape.Names;
import org.eeoutbox.internal.payload.ExactValues;
import org.eeoutbox.internal.payload.ValueShape;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a mapper reads types, by asking its deserializers. What the application converts has no shape, and neither
 * has any single value unless the mapper is derived from the default one. Thread-safe.
 */
final class JacksonShapes {
    private final ObjectMapper mapper;
    private final Map<JavaType, ValueShape> shapes = new ConcurrentHashMap<>();

    JacksonShapes(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    ValueShape of(JavaType type) {
        ValueShape known = shapes.get(type);
        if (known == null) {
            // A container that contains itself, or a creator that delegates to its own class, ends here.
            known = describe(type, new HashSet<>());
            shapes.put(type, known);
        }
        return known;
    }

    private DeserializationContext context() {
        return ((DefaultDeserializationContext) mapper.getDeserializationContext())
                .createDummyInstance(mapper.getDeserializationConfig());
    }

    private ValueShape describe(JavaType type, Set<JavaType> around) {
        if (!around.add(type)) {
            return ValueShape.ANY;
        }
        try {
            JsonDeserializer<?> reader = context().findContextualValueDeserializer(type, null);
            TypeDeserializer subtypes = mapper.getDeserializationConfig().findTypeDeserializer(type);
            ValueShape own = describe(type, reader, subtypes, around);
            return subtypes == null ? own : choice(type, subtypes, own);
        } catch (IOException | IllegalArgumentException unreadable) {
            return ValueShape.ANY;
        } finally {
            around.remove(type);
        }
    }

    private ValueShape describe(
            JavaType type, JsonDeserializer<?> reader, @Nullable TypeDeserializer subtypes, Set<JavaType> around) {
        DeserializationConfig config = mapper.getDeserializationConfig();
        if (reader instanceof BeanDeserializerBase bean) {
            return bean.getValueInstantiator().canCreateUsingDelegate()
                    ? describe(bean.getValueInstantiator().getDelegateType(config), around)
                    : bean(type, bean, subtypes);
        }
        if (!isStandard(reader)) {
            return ValueShape.ANY;
        }
        if (type.isReferenceType() && type.getRawClass().getTypeParameters().length > 0) {
            return describe(type.getContentType(), around);
        }
        if (type.isMapLikeType()) {
            return new ValueShape.Entries(ValueShape.ANY, describe(type.getContentType(), around));
        }
        if (type.hasRawClass(byte[].class)) {
            return checksValues(type)
                    ? new ValueShape.Elements(byte[].class, ExactValues.JACKSON.ofByteInArray())
                    : ValueShape.ANY;
        }
        if (type.isContainerType()) {
            return new ValueShape.Elements(type.getRawClass(), describe(type.getContentType(), around));
        }
        boolean tree = reader.logicalType() == LogicalType.Untyped
                || !type.getRawClass().getPackageName().startsWith("java.");
        return !tree && checksValues(type)
                ? ExactValues.JACKSON.of(type.getRawClass())
                : formatted(type, config.getDefaultPropertyFormat(type.getRawClass()));
    }

    private static boolean isStandard(@Nullable JsonDeserializer<?> reader) {
        return reader == null
                || reader.getClass()
                        .getName()
                        .matches("com\\.fasterxml\\.jackson\\.data.*|org\\.eeoutbox\\.jackson\\.Sql.*");
    }

    private boolean checksValues(JavaType type) {
        DeserializationConfig config = mapper.getDeserializationConfig();
        boolean otherUnit = type.getRawClass().getPackageName().equals("java.time")
                && !config.isEnabled(DeserializationFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS);
        return mapper.getRegisteredModuleIds().contains(JacksonPayloads.MODULE)
                && !otherUnit
                && config.getDefaultPropertyFormat(type.getRawClass()).equals(JsonFormat.Value.empty());
    }

    /** Only a name is resolved, since an id of another kind would load the class that a payload names. */
    private ValueShape choice(JavaType type, TypeDeserializer subtypes, ValueShape own) {
        boolean inProperty = subtypes.getTypeInclusion() == JsonTypeInfo.As.PROPERTY
                || subtypes.getTypeInclusion() == JsonTypeInfo.As.EXISTING_PROPERTY;
        if (!inProperty || subtypes.getTypeIdResolver().getMechanism() != JsonTypeInfo.Id.NAME) {
            return ValueShape.ANY;
        }
        return new ValueShape.Choice(type.getRawClass(), subtypes.getPropertyName(), ValueShape.ANY, name -> {
            try {
                JavaType named = subtypes.getTypeIdResolver().typeFromId(context(), name);
                if (named == null || !type.isTypeOrSuperTypeOf(named.getRawClass())) {
                    return null;
                }
                if (named.hasRawClass(type.getRawClass())) {
                    return own;
                }
                return of(mapper.getTypeFactory().constructSpecializedType(type, named.getRawClass()));
            } catch (IOException | IllegalArgumentException unknown) {
                return null;
            }
        });
    }

    private BeanShape bean(JavaType type, BeanDeserializerBase reader, @Nullable TypeDeserializer subtypes) {
        DeserializationConfig config = mapper.getDeserializationConfig();
        BeanDescription reading = config.introspect(type);
        BeanDescription writing = mapper.getSerializationConfig().introspect(type);
        Map<String, BeanPropertyDefinition> written = new LinkedHashMap<>();
        boolean open = reading.findAnySetterAccessor() != null
                || writing.findAnyGetter() != null
                || reader.getObjectIdReader() != null;
        for (BeanPropertyDefinition each : writing.findProperties()) {
            if (each.couldSerialize()) {
                written.put(each.getName(), each);
                open |= each.getAccessor().hasAnnotation(JsonUnwrapped.class);
            }
        }
        List<BeanProperty> properties = new ArrayList<>();
        reader.properties()
                .forEachRemaining(each ->
                        properties.add(property(type, each, output(writing, written.remove(each.getName())))));
        written.forEach((name, each) -> properties.add(new BeanProperty(
                type.getRawClass(), List.of(name), Input.NONE, output(writing, each), () -> ValueShape.ANY)));
        Set<String> ignored = new HashSet<>(reading.getIgnoredPropertyNames());
        ignored.addAll(config.getDefaultPropertyIgnorals(type.getRawClass(), reading.getClassInfo())
                .getIgnored());
        if (subtypes != null && subtypes.getPropertyName() != null) {
            ignored.add(subtypes.getPropertyName());
        }
        Names names = reader.isCaseInsensitive() ? Names.ANY_CASE : Names.EXACT;
        return new BeanShape(type.getRawClass(), properties, ignored, open ? Names.OPEN : names);
    }

    private BeanProperty property(JavaType owner, SettableBeanProperty property, @Nullable Output output) {
        List<String> names = Stream.concat(
                        Stream.of(property.getName()),
                        property.findAliases(mapper.getDeserializationConfig()).stream()
                                .map(PropertyName::getSimpleName))
                .toList();
        JsonFormat format = property.getAnnotation(JsonFormat.class);
        JsonSetter nulls = property.getAnnotation(JsonSetter.class);
        boolean converted = (nulls != null && (nulls.nulls() != Nulls.DEFAULT || nulls.contentNulls() != Nulls.DEFAULT))
                || !(property.getValueDeserializer() instanceof BeanDeserializerBase
                        || isStandard(property.getValueDeserializer()))
                || Stream.of(
                                JsonDeserialize.class,
                                JsonSerialize.class,
                                JsonTypeInfo.class,
                                JsonIgnoreProperties.class,
                                JsonIncludeProperties.class)
                        .anyMatch(each -> property.getAnnotation(each) != null);
        return new BeanProperty(
                owner.getRawClass(),
                names,
                property instanceof CreatorProperty ? Input.CREATOR : Input.SETTER,
                output,
                () -> converted
                        ? ValueShape.ANY
                        : format == null
                                ? of(property.getType())
                                : formatted(property.getType(), JsonFormat.Value.from(format)));
    }

    /** Of the values that have a format, only the dates with a pattern are checked. */
    private ValueShape formatted(JavaType type, JsonFormat.Value format) {
        Class<?> raw = type.getRawClass();
        if (!format.hasPattern()
                || format.isLenient()
                || !mapper.getRegisteredModuleIds().contains(JacksonPayloads.MODULE)) {
            return ValueShape.ANY;
        }
        if (type.getContentType() != null
                && (raw.isArray() || raw.getPackageName().startsWith("java."))) {
            ValueShape content = formatted(type.getContentType(), format);
            if (type.isMapLikeType()) {
                return new ValueShape.Entries(ValueShape.ANY, content);
            }
            return type.isReferenceType() ? content : new ValueShape.Elements(raw, content);
        }
        Locale locale = format.hasLocale()
                ? format.getLocale()
                : mapper.getDeserializationConfig().getLocale();
        return Stream.of(TemporalAccessor.class, Date.class, Calendar.class).anyMatch(type::isTypeOrSubTypeOf)
                ? ExactValues.JACKSON.ofDate(raw, format.getPattern(), locale)
                : ValueShape.ANY;
    }

    private @Nullable Output output(BeanDescription bean, @Nullable BeanPropertyDefinition property) {
        AnnotatedMember accessor = property == null ? null : property.getAccessor();
        if (property == null || accessor == null || !(accessor.getMember() instanceof AccessibleObject member)) {
            return null;
        }
        JsonInclude.Include inclusion = bean.findPropertyInclusion(
                        mapper.getSerializationConfig().getDefaultInclusion(bean.getBeanClass(), accessor.getRawType()))
                .withOverrides(property.findInclusion())
                .getValueInclusion();
        return new Output(
                member, inclusion == JsonInclude.Include.NON_NULL || inclusion == JsonInclude.Include.NON_ABSENT);
    }
}
