package org.eeoutbox.jpa.payload;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.spi.JsonbProvider;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.eeoutbox.internal.payload.JsonProviders;
import org.eeoutbox.internal.reflect.Types;

/** Finds the types that the application's JSON-B provider cannot read at all. Versions differ in that, so it tries them. */
public final class ProviderLimits {

    /** Public for JSON-B. Yasson reads such a record from version 3.0.5. */
    public record Generic<T>(T value) {}

    /** Public for JSON-B. */
    public record Probe(Generic<Integer> part) {}

    private ProviderLimits() {}

    /** A message with the cause and the fix, if no value of a part can be read. */
    static Optional<String> problem(Parts.Part part) {
        return whyUnreadable(part)
                .map(why ->
                        "JSON-B cannot read the " + part.type().getTypeName() + " in " + part.origin() + ": " + why);
    }

    private static Optional<String> whyUnreadable(Parts.Part part) {
        Class<?> type = part.raw();
        if (ReadProblems.hasVariableComponent(type) && !reads("{\"part\":{\"value\":1}}", Probe.class)) {
            return Optional.of("this version of it reads no record component whose type is a type variable. Use a"
                    + " record without type parameters, or add outbox-jackson.");
        }
        if (part.type() instanceof ParameterizedType map
                && Map.class.isAssignableFrom(type)
                && map.getActualTypeArguments()[0] == TimeZone.class) {
            return Optional.of("it reads no TimeZone keys. Use ZoneId keys.");
        }
        if (CanonicalRecords.SEQUENCED.containsKey(type)) {
            return part.owner() != null && CanonicalRecords.supports(part.owner())
                    ? Optional.empty()
                    : Optional.of(
                            "it creates that type only as a component of a plain record. Declare a LinkedHashSet or a LinkedHashMap.");
        }
        boolean unreadable = Shape.isLibrary(type)
                && Modifier.isAbstract(type.getModifiers())
                && !ReadProblems.isRestored(type)
                && Stream.of("[]", "{}", "1").noneMatch(json -> reads(json, part.type()));
        return unreadable ? Optional.of(ReadProblems.NOT_RESTORED) : Optional.empty();
    }

    private static boolean reads(String json, Type type) {
        JsonbProvider provider = JsonbProvider.provider();
        Jsonb jsonb = JsonProviders.yassonInsteadOf(provider)
                .orElse(provider)
                .create()
                .withProvider(JsonProviders.jsonp())
                .build();
        try {
            return Types.raw(type).isInstance(jsonb.fromJson(json, type));
        } catch (RuntimeException _) {
            return false;
        }
    }
}
