package org.eeoutbox.jpa.payload;

import static java.util.Objects.requireNonNull;

import jakarta.json.JsonValue;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import jakarta.json.bind.serializer.DeserializationContext;
import jakarta.json.bind.serializer.JsonbDeserializer;
import jakarta.json.bind.spi.JsonbProvider;
import jakarta.json.stream.JsonParser;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.payload.LostStateException;
import org.eeoutbox.internal.payload.RoundTrip;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.Nullable;

/**
 * Reads payloads with one JSON-B provider, and fails rather than return an object that lacks published state. Thread-safe.
 *
 * <p>Computed getters are ignored, unless the class also has a field without a getter, which might hold their value.
 * Marking that field {@code transient} rules this out.
 *
 * <p>A payload of zero bytes is not a tombstone, and fails the delivery.
 */
final class ProviderReader {

    private final JsonbShapes shapes;
    private final Jsonb writer;
    private final Jsonb plain;
    private final Jsonb withRecords;
    private final Map<Type, ReadPlan> plans = new ConcurrentHashMap<>();

    ProviderReader(JsonbProvider provider, PropertyVisibilityStrategy writing, JsonbShapes shapes) {
        this.shapes = shapes;
        boolean johnzon = JsonProviders.isJohnzon(provider.getClass());
        Mutators mutators = new Mutators(johnzon ? new JohnzonRules.WithAnnotatedFields(writing) : writing);
        writer = create(provider, new JsonbConfig().withPropertyVisibilityStrategy(mutators));
        plain = create(provider, config(mutators, johnzon));
        withRecords = create(provider, config(mutators, johnzon).withDeserializers(new Records()));
    }

    private static JsonbConfig config(Mutators mutators, boolean johnzon) {
        JsonbConfig config =
                new JsonbConfig().withPropertyVisibilityStrategy(mutators).withAdapters(JdkValues.adapters());
        return johnzon ? config.withAdapters(new JohnzonUuids()) : config;
    }

    private static Jsonb create(JsonbProvider provider, JsonbConfig config) {
        return provider.create()
                .withProvider(JsonProviders.jsonp())
                .withConfig(JacksonTrees.addTo(config))
                .build();
    }

    Object read(String json, Type type) {
        Object event;
        try {
            event = bind(json, type);
        } catch (RuntimeException e) {
            // The failure names the property only in a message that also quotes the value.
            Parts.of(type, Parts.Direction.READING).stream()
                    .filter(part -> ReadProblems.hasVariableComponent(part.raw()))
                    .flatMap(part -> ProviderLimits.problem(part).stream())
                    .forEach(problem -> {
                        throw new FormatMismatchException(problem);
                    });
            new MismatchSearch(json, plain).walk(Types.raw(type), shapes.of(type));
            if (Causes.of(e).anyMatch(DateTimeException.class::isInstance)) {
                DatePatterns.incomplete(Parts.classesOf(type).keySet()).ifPresent(problem -> {
                    throw new FormatMismatchException(problem);
                });
            }
            throw e;
        }
        ReadPlan plan = plan(type);

        Map<String, Class<?>> doubtful = plan.doubtful;
        if (event != null && !doubtful.isEmpty()) {
            // Only the values tell a lost property from a constant, or from one that a constructor derives.
            Object received = plain.fromJson(json, Object.class);
            Object rewritten = plain.fromJson(writer.toJson(event), Object.class);
            RoundTrip.lost(received, rewritten, doubtful.keySet()).ifPresent(name -> {
                Class<?> owner = requireNonNull(doubtful.get(name));
                if (Creators.hasUnnamedParameter(owner)) {
                    throw new LostStateException(
                            name, "JSON-B cannot read " + owner.getName() + ", since " + Creators.UNNAMED);
                }
                throw new LostStateException(owner, name, "@JsonbCreator");
            });
        }
        return event;
    }

    private Object bind(String json, Type type) {
        return (plan(type).ambiguousRecord ? withRecords : plain).fromJson(json, type);
    }

    private ReadPlan plan(Type type) {
        return plans.computeIfAbsent(type, ReadPlan::new);
    }

    /** JSON-B selects a deserializer by its type argument, so this one gets all records and hands most back. */
    private final class Records implements JsonbDeserializer<Record> {

        @Override
        public @Nullable Record deserialize(JsonParser parser, DeserializationContext context, Type type) {
            JsonValue json = context.deserialize(JsonValue.class, parser);
            if (json == null || json.equals(JsonValue.NULL)) {
                return null;
            }
            if (plan(type).ambiguousRecord && type instanceof Class<?> raw && CanonicalRecords.supports(raw)) {
                return (Record) CanonicalRecords.create(raw, json.asJsonObject(), ProviderReader.this::bind);
            }
            return plain.fromJson(json.toString(), type);
        }
    }
}
