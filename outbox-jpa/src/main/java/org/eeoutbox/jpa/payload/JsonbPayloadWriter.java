package org.eeoutbox.jpa.payload;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import jakarta.json.bind.spi.JsonbProvider;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.payload.ValueShape;
import org.jspecify.annotations.Nullable;

/**
 * Writes payloads with the application's JSON-B provider. If that is Johnzon, Yasson writes the events that Johnzon cannot
 * write whole, and the others keep Johnzon's format. Thread-safe.
 *
 * <p>Yasson ignores Johnzon's annotations, and would publish a field marked {@code @JohnzonIgnore}. So it is never used
 * for a class that has them.
 *
 * <p>Without Yasson, writing a record fails, as does any class on which Johnzon fails. A {@code JsonNode} in a
 * container or an {@code Object} property loses its content, with a warning.
 */
public final class JsonbPayloadWriter {

    private final boolean johnzon;
    private final JsonbShapes shapes = new JsonbShapes();
    private final Function<Object, String> standard;
    private final @Nullable YassonWriter yasson;
    private final Map<Class<?>, Optional<Class<?>>> lostRecords = new ConcurrentHashMap<>();
    private final Map<Class<?>, Boolean> annotated = new ConcurrentHashMap<>();
    private final PayloadInspector inspector = new PayloadInspector(true, false);

    /** For payloads with the given visibility. */
    public JsonbPayloadWriter(PropertyVisibilityStrategy visibility) {
        JsonbProvider provider = JsonbProvider.provider();
        johnzon = JsonProviders.isJohnzon(provider.getClass());
        if (johnzon) {
            Jsonb guarded = provider.create()
                    .withConfig(config(new RecordGuard(new JohnzonRules.WithAnnotatedFields(visibility))))
                    .build();
            standard = event -> JsonbText.of(guarded, event);
        } else {
            standard = new YassonWriter(provider.create(), config(visibility))::write;
        }
        yasson = JsonProviders.yassonInsteadOf(provider)
                .map(found -> new YassonWriter(found.create().withProvider(JsonProviders.jsonp()), config(visibility)))
                .orElse(null);
    }

    private static JsonbConfig config(PropertyVisibilityStrategy visibility) {
        return JacksonTrees.addTo(new JsonbConfig().withPropertyVisibilityStrategy(visibility));
    }

    /**
     * Writes one event.
     *
     * @throws OutboxPayloadException if Johnzon would lose data, and Yasson cannot take its place, or if JSON-B
     *     fails for a known reason
     */
    public String write(Object event) {
        try {
            return DateTexts.inRfc3339(toJson(event), event.getClass(), shapes);
        } catch (JsonbException e) {
            throw WriteFailures.explain(event, e, inspector);
        }
    }

    /** Describes how a class is written. */
    public ValueShape shapeOf(Type type) {
        return shapes.of(type);
    }

    /** Finds the application's classes that JSON-B writes by its default mapping, among a class and its declared parts. */
    public Set<Class<?>> writtenClasses(Class<?> eventClass) {
        return Parts.of(eventClass, Parts.Direction.WRITING).stream()
                .map(Parts.Part::raw)
                .filter(part -> !part.isPrimitive() && !Shape.isLibrary(part))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Finds those among the classes of an event's values. */
    public Set<Class<?>> writtenClassesOf(Object event) {
        return inspector.walk(event).written;
    }

    private String toJson(Object event) {
        if (!johnzon) {
            return standard.apply(event);
        }
        Class<?> type = event.getClass();
        // By the declared types, so that a class's format does not depend on whether its record is null.
        if (yasson != null
                && lostRecords.computeIfAbsent(type, JohnzonRules::lostRecordIn).isPresent()
                && !needsJohnzon(event)) {
            return yasson.write(event);
        }
        if (JacksonTrees.isPresent() && inspector.walk(event).indirectNode) {
            String problem = "The JSON-B provider is Apache Johnzon, which may omit the content of a"
                    + " JsonNode in a container or an Object property of "
                    + type.getName() + ". Declare a JsonNode property, or add outbox-jackson.";
            // One of Johnzon's annotations may convert or hide the node.
            if (yasson != null && !needsJohnzon(event)) {
                return yasson.write(event);
            }
            inspector.warn(List.of(problem));
        }
        try {
            return standard.apply(event);
        } catch (RuntimeException e) {
            if (yasson != null && !needsJohnzon(event)) {
                return yasson.write(event);
            }
            Optional<LostRecord> lost = Causes.of(e)
                    .filter(LostRecord.class::isInstance)
                    .map(LostRecord.class::cast)
                    .findFirst();
            if (lost.isPresent()) {
                throw new OutboxPayloadException(refusal(type, lost.get().type));
            }
            throw e;
        }
    }

    /** By the classes of the values too, since a property may be declared as an {@code Object} or a supertype. */
    private boolean needsJohnzon(Object event) {
        return inspector.walk(event).classes.stream()
                .anyMatch(part -> annotated.computeIfAbsent(part, JohnzonRules::needsJohnzon));
    }

    /** Why events of a class will be refused, if its declared types show that. */
    public List<String> refusals(Class<?> eventClass) {
        if (!johnzon || (yasson != null && !JohnzonRules.needsJohnzon(eventClass))) {
            return List.of();
        }
        return JohnzonRules.lostRecordIn(eventClass).stream()
                .map(lost -> refusal(eventClass, lost))
                .toList();
    }

    /** Finds the date patterns of a class that Johnzon would write in the JVM's default locale. */
    public List<String> localeProblems(Class<?> eventClass) {
        boolean byYasson = !johnzon
                || (yasson != null
                        && JohnzonRules.lostRecordIn(eventClass).isPresent()
                        && !JohnzonRules.needsJohnzon(eventClass));
        return byYasson
                ? List.of()
                : LocaleFormats.ofDates(Parts.classesOf(eventClass).keySet());
    }

    private String refusal(Class<?> eventClass, Class<?> lost) {
        String fix = yasson == null
                ? JohnzonRules.ADD_YASSON
                : "Yasson would write them, but it ignores Johnzon's annotations in this event. Replace those with"
                        + " JSON-B's, such as @JsonbTransient.";
        return "An event of class " + eventClass.getName() + " cannot be fired: the JSON-B provider is Apache Johnzon,"
                + " which would omit the components of the record " + lost.getName() + ". " + fix;
    }

    /**
     * Stops Johnzon when it first inspects a record that it would not write whole. This also finds the records that only an
     * adapter or a serializer creates.
     */
    private record RecordGuard(PropertyVisibilityStrategy visibility) implements PropertyVisibilityStrategy {

        @Override
        public boolean isVisible(Field field) {
            return visibility.isVisible(field);
        }

        @Override
        public boolean isVisible(Method method) {
            if (JohnzonRules.losesComponents(method.getDeclaringClass())) {
                throw new LostRecord(method.getDeclaringClass());
            }
            return visibility.isVisible(method);
        }
    }

    private static final class LostRecord extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final Class<?> type;

        LostRecord(Class<?> type) {
            super(type.getName(), null, false, false);
            this.type = type;
        }
    }
}
