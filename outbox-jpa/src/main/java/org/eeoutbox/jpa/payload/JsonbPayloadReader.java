package org.eeoutbox.jpa.payload;

import jakarta.json.bind.JsonbException;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import jakarta.json.bind.spi.JsonbProvider;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.consumer.ReadChecks;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.payload.LostStateException;
import org.eeoutbox.internal.payload.ValueMismatchException;
import org.jspecify.annotations.Nullable;

/**
 * Reads payloads with the application's JSON-B provider. If that is Johnzon, a payload may be in its format or in Yasson's.
 * So the provider that {@link JsonbPayloadWriter} prefers for the class reads it, or else the other one. Thread-safe.
 *
 * <p>Without Yasson, a record fails if Johnzon cannot read it, as when a component has a {@code @JsonbProperty}.
 */
public final class JsonbPayloadReader implements ReadChecks {

    private final boolean johnzon;
    private final ProviderReader standard;
    private final @Nullable ProviderReader yasson;
    private final Map<Type, List<ProviderReader>> readers = new ConcurrentHashMap<>();

    /** For payloads written with the given visibility. */
    public JsonbPayloadReader(PropertyVisibilityStrategy writing) {
        JsonbProvider provider = JsonbProvider.provider();
        johnzon = JsonProviders.isJohnzon(provider.getClass());
        standard = new ProviderReader(provider, writing);
        yasson = JsonProviders.yassonInsteadOf(provider)
                .map(found -> new ProviderReader(found, writing))
                .orElse(null);
    }

    /**
     * Reads one payload.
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

    /**
     * Finds what keeps a consumer's class from being read correctly, each with its fix.
     *
     * @param writtenByJsonb whether JSON-B writes the payloads from the same class, and so ignores Jackson's annotations too
     */
    @Override
    public List<String> readProblems(Type type, boolean writtenByJsonb) {
        return johnzon && JohnzonRules.needsJohnzon(type)
                ? List.of()
                : ConsumedClassCheck.problems(type, johnzon, writtenByJsonb);
    }

    /** Finds where a class without {@link #readProblems} still would not get what Jackson reads from another producer's payload. */
    @Override
    public List<Mistake> readMistakes(Type type, Config config) {
        return johnzon && JohnzonRules.needsJohnzon(type)
                ? List.of()
                : ConsumedClassCheck.mistakes(type, johnzon, config);
    }

    /** Finds the formats of a consumer's class that depend on the JVM's default locale. */
    @Override
    public List<String> readWarnings(Type type) {
        Set<Class<?>> parts = ConsumedClassCheck.parts(type, johnzon);
        List<String> warnings = new ArrayList<>();
        parts.forEach(part -> warnings.addAll(LocaleFormats.ofNumbers(part)));
        if (johnzon && readersOf(type).get(0).equals(standard)) {
            warnings.addAll(LocaleFormats.ofDates(parts));
        }
        return warnings;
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
