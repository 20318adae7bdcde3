package org.eeoutbox.jpa.payload;

import jakarta.json.bind.JsonbException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.log.Causes;

/** Explains the failures of JSON-B whose own messages point away from the cause. */
final class WriteFailures {

    private WriteFailures() {}

    /** An exception with the cause and the fix, or else the failure itself. */
    static RuntimeException explain(Object event, JsonbException failure, PayloadInspector inspector) {
        Optional<String> reason;
        try {
            reason = proxy(event, inspector).or(() -> refusal(failure)).or(() -> wildcard(event, failure));
        } catch (RuntimeException | LinkageError e) {
            // The search must not replace the failure with one of its own.
            return failure;
        }
        if (reason.isEmpty()) {
            return failure;
        }
        return new OutboxPayloadException(
                "An event of class " + event.getClass().getName() + " cannot be written: " + reason.get(), failure);
    }

    /** JSON-B follows the proxy's {@code getHibernateLazyInitializer()} into Hibernate, and fails somewhere in there. */
    private static Optional<String> proxy(Object event, PayloadInspector inspector) {
        return Optional.ofNullable(inspector.walk(event).proxy)
                .map(proxy -> proxy + ", as getReference() and lazy associations return it. Fire a record with only"
                        + " the fields that consumers need, or pass Hibernate.unproxy(entity).");
    }

    /** JSON-B wraps what the outbox's own adapter throws. */
    private static Optional<String> refusal(JsonbException failure) {
        return Causes.of(failure)
                .filter(OutboxPayloadException.class::isInstance)
                .findFirst()
                .map(Throwable::getMessage);
    }

    private static Optional<String> wildcard(Object event, JsonbException failure) {
        if (!Causes.of(failure).allMatch(JsonbException.class::isInstance)) {
            return Optional.empty();
        }
        return Parts.of(event.getClass(), Parts.Direction.WRITING).stream()
                .filter(WriteFailures::hasWildcardMember)
                .findFirst()
                .map(part ->
                        "JSON-B cannot resolve the wildcard of " + part.type().getTypeName() + " in " + part.origin()
                                + ". Use a class without type parameters, or add outbox-jackson.");
    }

    /** Whether a wildcard stands for the type of a whole member. */
    private static boolean hasWildcardMember(Parts.Part part) {
        List<Type> variables = List.of(part.raw().getTypeParameters());
        return part.type() instanceof ParameterizedType generic
                && new JsonbClass(part.raw())
                        .declared.stream()
                                .filter(each -> variables.contains(each.type()))
                                .anyMatch(each -> generic.getActualTypeArguments()[variables.indexOf(each.type())]
                                        instanceof WildcardType);
    }
}
