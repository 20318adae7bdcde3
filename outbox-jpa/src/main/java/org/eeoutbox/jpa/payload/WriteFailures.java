package org.eeoutbox.jpa.payload;

import jakarta.json.bind.JsonbException;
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
        return new ReadPlan(event.getClass())
                .wildcards.stream()
                        .findFirst()
                        .map(use -> "JSON-B cannot resolve the wildcard of " + use
                                + ". Use a class without type parameters, or add outbox-jackson.");
    }
}
