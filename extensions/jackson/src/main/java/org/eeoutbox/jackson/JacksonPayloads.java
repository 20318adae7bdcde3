package org.eeoutbox.jackson;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.json.bind.annotation.JsonbTransient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.sql.Timestamp;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.payload.ExposedField;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.internal.payload.LostStateException;
import org.eeoutbox.internal.payload.RoundTrip;
import org.eeoutbox.internal.payload.ValueShape;
import org.eeoutbox.internal.payload.WriteLimit;
import org.eeoutbox.spi.PayloadDeserializer;
import org.eeoutbox.spi.PayloadSerializer;

/**
 * Writes events, and reads them for typed consumers, as JSON in UTF-8. Uses the application's {@link ObjectMapper} bean if
 * there is one, and otherwise {@link #defaultMapper()}. Thread-safe.
 */
@ApplicationScoped
public class JacksonPayloads implements PayloadSerializer, PayloadDeserializer, InspectedSerializer {

    /** Marks a mapper as derived from the default one. */
    static final String MODULE = "outbox";

    private static final ObjectMapper PLAIN = new ObjectMapper();

    private final ObjectMapper mapper;
    private final JacksonShapes shapes;
    private final Map<Type, Map<String, Class<?>>> readOnly = new ConcurrentHashMap<>();

    /** Creates an instance with the default mapper. */
    public JacksonPayloads() {
        this(defaultMapper());
    }

    /**
     * Creates an instance for use without CDI.
     *
     * @param mapper a mapper for JSON
     */
    public JacksonPayloads(ObjectMapper mapper) {
        this.mapper = mapper;
        this.shapes = new JacksonShapes(mapper);
    }

    @Inject
    JacksonPayloads(Instance<ObjectMapper> mappers) {
        this(mappers.isUnsatisfied() ? defaultMapper() : mappers.get());
    }

    /**
     * Creates a mapper that writes times in ISO 8601, keeps their offsets, supports {@code Optional}, ignores unknown
     * properties and omits what is {@code @JsonbTransient}. In a class without any other property, it takes
     * accessors such as {@code id()} for getters.
     *
     * @return a new mapper, which the caller may configure further
     */
    public static ObjectMapper defaultMapper() {
        return JsonMapper.builder()
                .addModules(
                        new Jdk8Module(),
                        new JavaTimeModule(),
                        new SimpleModule(MODULE)
                                .addDeserializer(java.sql.Date.class, new SqlDateReader())
                                .addSerializer(Timestamp.class, new SqlTimestamps.Writer())
                                .addDeserializer(Timestamp.class, new SqlTimestamps.Reader()))
                .annotationIntrospector(new JsonbTransientAware())
                .accessorNaming(new FluentAccessors())
                .disable(
                        SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                        SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .enable(
                        DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
    }

    @Override
    public String contentType() {
        return "application/json";
    }

    @Override
    public byte[] serialize(Object event) {
        try {
            ByteArrayOutputStream payload = WriteLimit.newBytes();
            mapper.writeValue(payload, event);
            return payload.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Jackson cannot write a " + event.getClass().getName(), e);
        }
    }

    @Override
    public List<String> warnings(Class<?> eventClass) {
        return LossyParts.of(eventClass, mapper).warnings;
    }

    @Override
    public List<String> omissions(Class<?> eventClass) {
        return LossyParts.of(eventClass, mapper).omissions;
    }

    @Override
    public List<ExposedField> exposedFields(Class<?> eventClass) {
        return LossyParts.of(eventClass, mapper).exposed;
    }

    @Override
    public List<String> readProblems(Type type) {
        return UnreadableParts.of(type, mapper);
    }

    @Override
    public Object deserialize(byte[] payload, Type type) {
        try {
            Object event = mapper.readValue(payload, mapper.constructType(type));
            Map<String, Class<?>> doubtful =
                    readOnly.computeIfAbsent(type, key -> ReadOnlyProperties.of(mapper.constructType(key), mapper));
            if (event != null && !doubtful.isEmpty()) {
                RoundTrip.lost(untyped(payload), untyped(serialize(event)), doubtful.keySet())
                        .ifPresent(name -> {
                            throw new LostStateException(requireNonNull(doubtful.get(name)), name, "@JsonCreator");
                        });
            }
            return event;
        } catch (IOException e) {
            Mismatches.raise(e, mapper);
            throw new UncheckedIOException("Jackson cannot read the payload as " + type.getTypeName(), e);
        }
    }

    @Override
    public ValueShape shapeOf(Type type) {
        return shapes.of(mapper.constructType(type));
    }

    @Override
    public Set<Class<?>> writtenClasses(Class<?> eventClass) {
        return LossyParts.of(eventClass, mapper).beans;
    }

    @Override
    public Set<Class<?>> writtenClassesOf(Object event) {
        return WrittenBeans.in(event, mapper);
    }

    @Override
    public Optional<Class<?>> mixInOf(Class<?> type) {
        return Optional.ofNullable(mapper.findMixInClassFor(type));
    }

    /** Not by the application's mapper, which may expect type ids. */
    private Object untyped(byte[] json) throws IOException {
        return PLAIN.treeToValue(mapper.readTree(json), Object.class);
    }

    /** Switching the serializer must not publish what an application has hidden. */
    private static final class JsonbTransientAware extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean hasIgnoreMarker(AnnotatedMember member) {
            return member.hasAnnotation(JsonbTransient.class) || super.hasIgnoreMarker(member);
        }
    }
}
