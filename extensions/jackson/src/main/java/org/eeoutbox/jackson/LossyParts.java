package org.eeoutbox.jackson;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.ser.std.StdKeySerializers;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.File;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Calendar;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.ExposedField;

/** Finds the declared parts of an event class that a typed consumer would not get back as they were. */
final class LossyParts {

    private static final String HOST = "Jackson writes its host name, which the consumer resolves again. Use a String.";
    private static final String PATH = "Jackson writes a relative path as an absolute one. Use a String.";

    /** What Jackson's own serializers leave out. */
    private static final Map<Class<?>, String> LOSSY = Map.of(
            Timestamp.class,
            "Jackson writes only milliseconds. Use an Instant.",
            Calendar.class,
            "Jackson omits its time zone. Use a ZonedDateTime.",
            Pattern.class,
            "Jackson omits its flags. Use a String.",
            BitSet.class,
            "Jackson omits its content. Use a byte[].",
            Path.class,
            PATH,
            File.class,
            PATH,
            InetAddress.class,
            HOST,
            InetSocketAddress.class,
            HOST);

    /** What a typed consumer cannot restore, or what is published by mistake. */
    final List<String> warnings = new ArrayList<>();

    /** What is missing from the payload. */
    final List<String> omissions = new ArrayList<>();

    /** Apart from the warnings during the search, since it does not keep a consumer from reading the class. */
    final List<ExposedField> exposed = new ArrayList<>();

    /** The classes that Jackson writes property by property. */
    final Set<Class<?>> beans = new LinkedHashSet<>();

    private final ObjectMapper mapper;

    private LossyParts(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    static LossyParts of(Class<?> eventClass, ObjectMapper mapper) {
        LossyParts search = new LossyParts(mapper);
        // An event of an abstract class arrives with the name of its subclass.
        if (!Modifier.isAbstract(eventClass.getModifiers())) {
            search.visit(mapper.constructType(eventClass), eventClass.getName());
        }
        search.exposed.forEach(field -> search.warnings.add(field.warning()));
        return search;
    }

    private void visit(JavaType type, String origin) {
        int before = warnings.size();
        try {
            if (type.getContentType() != null) {
                visit(type.getContentType(), origin);
            } else if (isBean(type) && beans.add(type.getRawClass())) {
                OmittedFields.of(type, mapper.getSerializationConfig()).ifPresent(omissions::add);
                exposed.addAll(ExposedFields.of(type, mapper.getSerializationConfig()));
                visitProperties(type);
                visitSubtypes(type, origin);
            }
            // A part that cannot be read makes its containers fail too.
            if (warnings.size() == before && !type.isPrimitive()) {
                check(type, origin);
            }
        } catch (JsonMappingException | IllegalArgumentException e) {
            warn(
                    type,
                    origin,
                    type.isMapLikeType()
                            ? "Jackson cannot read its keys. Use Strings as keys."
                            : "Jackson cannot read that type. Use a record or a String, or register a deserializer.");
        }
    }

    /** Not the JDK's classes, nor what has a serializer of its own. */
    private boolean isBean(JavaType type) throws JsonMappingException {
        if (type.isPrimitive() || type.getRawClass().getPackageName().matches("javax?\\..*")) {
            return false;
        }
        JsonSerializer<?> writer = mapper.getSerializerProviderInstance().findValueSerializer(type);
        return writer instanceof BeanSerializerBase || writer instanceof UnknownSerializer;
    }

    private void visitSubtypes(JavaType type, String origin) {
        SerializationConfig config = mapper.getSerializationConfig();
        mapper
                .getSubtypeResolver()
                .collectAndResolveSubtypesByClass(
                        config, config.introspectClassAnnotations(type).getClassInfo())
                .stream()
                .<Class<?>>map(NamedType::getType)
                .filter(subtype -> !beans.contains(subtype) && type.isTypeOrSuperTypeOf(subtype))
                .forEach(subtype -> visit(config.getTypeFactory().constructSpecializedType(type, subtype), origin));
    }

    private void visitProperties(JavaType type) {
        for (BeanPropertyDefinition property :
                mapper.getSerializationConfig().introspect(type).findProperties()) {
            AnnotatedMember member = property.getAccessor();
            if (member != null
                    && Stream.of(JsonSerialize.class, JsonDeserialize.class, JsonTypeInfo.class)
                            .noneMatch(member::hasAnnotation)) {
                visit(property.getPrimaryType(), type.getRawClass().getName() + "." + property.getName());
            }
        }
    }

    private void check(JavaType type, String origin) throws JsonMappingException {
        JsonSerializer<?> writer = mapper.getSerializerProviderInstance().findValueSerializer(type);
        JsonDeserializer<?> reader = ((DefaultDeserializationContext) mapper.getDeserializationContext())
                .createDummyInstance(mapper.getDeserializationConfig())
                .findRootValueDeserializer(type);
        Class<?> raw = type.getRawClass();
        String lossy = LOSSY.get(Calendar.class.isAssignableFrom(raw) ? Calendar.class : raw);
        if (lossy != null && writer.getClass().getName().startsWith("com.fasterxml.")) {
            omissions.add("The payload would not have the whole " + raw.getName() + " in " + origin + ": " + lossy);
        } else if (raw == Number.class && writer.getClass().getName().startsWith("com.fasterxml.")) {
            warn(type, origin, "Jackson chooses the class by the value. Declare the value's own type.");
        } else if (type.isJavaLangObject() && reader.logicalType() == LogicalType.Untyped) {
            warn(type, origin, "Jackson reads every object as a Map. Declare the value's own type.");
        } else if (reader instanceof AbstractDeserializer) {
            warn(type, origin, "the payload does not name the subclass. Add @JsonTypeInfo.");
        } else if (reader instanceof BeanDeserializerBase bean && !canCreate(bean.getValueInstantiator(), writer)) {
            warn(type, origin, "Jackson cannot create it. " + creatorAdvice(raw, mapper));
        } else if (reader instanceof BeanDeserializerBase bean
                && raw.getPackageName().startsWith("java.")
                && !bean.getValueInstantiator().canCreateFromString()) {
            warn(type, origin, "Jackson cannot restore that type. Use a record, a String or a primitive.");
        } else if (type.isMapLikeType() && isWrittenAsDescription(type.getKeyType())) {
            warn(type, origin, "Jackson writes its keys by toString(). Use Strings, or mark an accessor @JsonValue.");
        }
    }

    /** A constructor with a single String or number does not take the object that is written. */
    private static boolean canCreate(ValueInstantiator creators, JsonSerializer<?> writer) {
        return writer instanceof BeanSerializerBase
                ? creators.canCreateUsingDefault()
                        || creators.canCreateFromObjectWith()
                        || creators.canCreateUsingDelegate()
                        || creators.canCreateUsingArrayDelegate()
                : creators.canInstantiate();
    }

    static String creatorAdvice(Class<?> type, ObjectMapper mapper) {
        boolean kotlin = Stream.of(type.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
        if (!kotlin) {
            return "Use a record, mark a constructor @JsonCreator and each parameter @JsonProperty(\"name\"),"
                    + " or with Lombok add @Builder and @Jacksonized.";
        }
        return mapper.getRegisteredModuleIds().stream()
                        .anyMatch(id -> id.toString().contains("KotlinModule"))
                ? "Give it a primary constructor, or mark a constructor @JsonCreator."
                : "Add jackson-module-kotlin, and produce an ObjectMapper bean with"
                        + " JacksonPayloads.defaultMapper().registerKotlinModule().";
    }

    /** A record's generated {@code toString}, which is final, does not give what its constructor takes. */
    private boolean isWrittenAsDescription(JavaType key) throws JsonMappingException {
        return key.isRecordType()
                && Stream.of(key.getRawClass().getDeclaredMethods())
                        .anyMatch(method ->
                                method.getName().equals("toString") && Modifier.isFinal(method.getModifiers()))
                && mapper.getSerializerProviderInstance().findKeySerializer(key, null)
                        instanceof StdKeySerializers.Default;
    }

    private void warn(JavaType type, String origin, String reason) {
        String name = type.getRawClass().getName();
        warnings.add("A typed consumer may not get the " + (name.equals(origin) ? name : name + " in " + origin)
                + " as it was fired: " + reason);
    }
}
