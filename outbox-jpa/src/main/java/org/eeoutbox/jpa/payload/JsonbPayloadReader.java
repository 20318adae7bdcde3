package org.eeoutbox.jpa.payload;

import jakarta.json.bind.JsonbException;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import jakarta.json.bind.spi.JsonbProvider;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.consumer.ReadChecks;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.payload.LostStateException;
import org.eeoutbox.internal.payload.PayloadCheck;
import org.eeoutbox.internal.payload.ValueMismatchException;
import org.eeoutbox.internal.payload.ValueShape;
import org.jspecify.annotations.Nullable;

/**
 * Reads payloads with the application's JSON-B provider. If that is Johnzon, a payload may be in its format or in Yasson's.
 * So the provider that {@link JsonbPayloadWriter} prefers for the class reads it, or else the other one. Thread-safe.
 *
 * <p>Without Yasson, a record fails if Johnzon cannot read it, as when a component has a {@code @JsonbProperty}.
 */
public final class JsonbPayloadReader implements ReadChecks {

    private final boolean johnzon;
    private final JsonbShapes shapes = new JsonbShapes();
    private final ProviderReader standard;
    private final @Nullable ProviderReader yasson;
    private final Map<Type, List<ProviderReader>> readers = new ConcurrentHashMap<>();

    /** For payloads written with the given visibility. */
    public JsonbPayloadReader(PropertyVisibilityStrategy writing) {
        JsonbProvider provider = JsonbProvider.provider();
        johnzon = JsonProviders.isJohnzon(provider.getClass());
        standard = new ProviderReader(provider, writing, shapes);
        yasson = JsonProviders.yassonInsteadOf(provider)
                .map(found -> new ProviderReader(found, writing, shapes))
                .orElse(null);
    }

    /** Describes how a class is read, for the {@link PayloadCheck}. */
    public ValueShape shapeOf(Type type) {
        return shapes.of(type);
    }

    /**
     * Reads one payload that has passed the {@link PayloadCheck}.
     *
     * @throws LostStateException if it has a value for a property that cannot be set
     * @throws ValueMismatchException if a value does not fit its property
     * @throws JsonbException if it does not fit the type in another way
     */
    public Object read(String json, Type type) {
        List<ProviderReader> inOrder = readers.computeIfAbsent(type, this::readersOf);
        try {
            return inOrder.get(0).read(json, type);
        } catch (RuntimeException first) {
            if (inOrder.size() == 1) {
                throw withAdvice(first, type);
            }
            try {
                return inOrder.get(1).read(json, type);
            } catch (RuntimeException second) {
                throw first;
            }
        }
    }

    @Override
    public List<String> readProblems(Type type, boolean writtenByJsonb, Config config) {
        if (johnzon && JohnzonRules.needsJohnzon(type)) {
            return List.of();
        }
        boolean datesByJohnzon = johnzon && readersOf(type).get(0).equals(standard);
        return ConsumedClassCheck.problems(type, johnzon, datesByJohnzon, writtenByJsonb, config);
    }

    /** Johnzon also fails on payloads that fit, such as that of a record with a renamed component. */
    private RuntimeException withAdvice(RuntimeException failure, Type type) {
        if (!johnzon || yasson != null || JohnzonRules.lostRecordIn(type).isEmpty()) {
            return failure;
        }
        // A parser's own message may quote the payload.
        String problem = failure instanceof OutboxPayloadException
                ? failure.getMessage()
                : "The payload cannot be read as " + type.getTypeName() + ".";
        return new FormatMismatchException(problem + " The JSON-B provider is Apache Johnzon, which cannot read every"
                + " record. " + JohnzonRules.ADD_YASSON);
    }

    private List<ProviderReader> readersOf(Type type) {
        if (yasson == null || JohnzonRules.needsJohnzon(type)) {
            return List.of(standard);
        }
        return JohnzonRules.lostRecordIn(type).isPresent() ? List.of(yasson, standard) : List.of(standard, yasson);
    }
}
