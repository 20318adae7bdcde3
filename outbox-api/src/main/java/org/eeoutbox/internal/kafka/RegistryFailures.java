package org.eeoutbox.internal.kafka;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Reflection;

/**
 * Decides whether the event or the schema registry has made a Kafka serializer or deserializer fail. They have no common
 * exceptions, and report a truncated payload as an {@code IOException} too. So this goes by the registry's answer, or else by
 * where the failure arose. The result has no cause, because encoders quote values.
 */
final class RegistryFailures {

    /** The schema may be invalid, unknown or incompatible. A proxy, a wrong path and a read-only registry give these too. */
    private static final Set<Integer> REJECTIONS = Set.of(400, 404, 409, 422);

    private static final int TOO_LARGE = 413;

    /** The names with which Apicurio's answers blame a schema. */
    private static final Pattern APICURIO_REJECTION = Pattern.compile("((Artifact|Branch|Content|Group|Schema|Version)"
            + "(NotFound|AlreadyExists)|RuleViolation|BadRequest|(Invalid|Unprocessable)\\w+)Exception");

    /** Confluent's error codes for the same. 42205 is missing, which its read-only mode gives. */
    private static final Pattern CONFLUENT_REJECTION = Pattern.compile("409|40[49]\\d\\d|4220[1-3]");

    /** Of the clients of Apicurio 3, of Confluent, and of Apicurio 2. */
    private static final List<String> STATUS_GETTERS =
            List.of("getResponseStatusCode", "getStatus", "getError.getErrorCode");

    private static final Pattern HTTP_CLIENT =
            Pattern.compile("(javax?\\.net|java\\.nio\\.channels|sun\\.net|jdk\\.internal\\.net"
                    + "|io\\.(netty|vertx|kiota)|com\\.microsoft\\.kiota|okhttp3|org\\.apache\\.(http|hc)"
                    + "|io\\.confluent\\.kafka\\.schemaregistry\\.client\\.rest)\\.");

    private static final Pattern KAFKA_OUTAGE = Pattern.compile(
            "org\\.apache\\.kafka\\.common\\.(errors\\.(Retriable|Authentication|Authorization)|config\\.Config)Exception");

    private static final int MAX_TEXT = 500;

    private RegistryFailures() {}

    static OutboxException classify(String channel, Throwable failure) {
        if (failure instanceof OutboxException own) {
            return own;
        }
        List<Throwable> causes = Causes.of(failure).toList();
        for (Throwable cause : causes) {
            Optional<Integer> status = status(cause);
            if (status.isPresent()) {
                String response = "HTTP " + status.get() + ": "
                        + shortened(read(cause, "getTitle").orElse(cause).toString());
                return blamesSchema(cause, status.get())
                        ? new OutboxPayloadException("The schema registry of channel '" + channel
                                + "' has rejected the event's schema (" + response
                                + "). Register the schema, or make it compatible.")
                        : new RegistryUnavailableException(channel, response);
            }
        }
        return causes.stream()
                .filter(RegistryFailures::isOutage)
                .findFirst()
                .<OutboxException>map(cause -> unavailable(channel, cause))
                .orElseGet(
                        () -> new OutboxPayloadException(
                                "The Kafka serializer or deserializer of channel '" + channel
                                        + "' cannot process the payload ("
                                        + causes.stream()
                                                .map(cause -> cause.getClass().getSimpleName())
                                                .distinct()
                                                .collect(Collectors.joining(", "))
                                        + "). Check that it is the one for the payload's format, and that the schema is registered."));
    }

    private static boolean blamesSchema(Throwable answer, int status) {
        if (!REJECTIONS.contains(status)) {
            return status == TOO_LARGE;
        }
        return read(answer, "getName")
                .or(() -> read(answer, "getError.getName"))
                .map(name -> APICURIO_REJECTION.matcher(name.toString()))
                .or(() -> read(answer, "getErrorCode").map(code -> CONFLUENT_REJECTION.matcher(code.toString())))
                .filter(Matcher::matches)
                .isPresent();
    }

    static RegistryUnavailableException unavailable(String channel, Throwable failure) {
        Throwable root = Causes.of(failure).reduce(failure, (outer, cause) -> cause);
        return new RegistryUnavailableException(channel, shortened(root.toString()));
    }

    private static boolean isOutage(Throwable failure) {
        return failure instanceof TimeoutException
                || failure instanceof InterruptedException
                || failure instanceof LinkageError
                || EventClasses.hierarchy(failure.getClass()).stream()
                        .map(Class::getName)
                        .anyMatch(KAFKA_OUTAGE.asMatchPredicate())
                || Stream.concat(
                                Stream.of(failure.getClass().getName()),
                                Stream.of(failure.getStackTrace()).map(StackTraceElement::getClassName))
                        .anyMatch(name -> HTTP_CLIENT.matcher(name).lookingAt());
    }

    private static Optional<Integer> status(Throwable failure) {
        return STATUS_GETTERS.stream()
                .flatMap(getter -> read(failure, getter).stream())
                .filter(Integer.class::isInstance)
                .map(Integer.class::cast)
                .filter(status -> status >= 100)
                .findFirst();
    }

    private static Optional<Object> read(Object owner, String getters) {
        Object value = owner;
        for (String getter : getters.split("\\.", -1)) {
            value = Reflection.tryCall(value, getter);
        }
        return Optional.ofNullable(value);
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), MAX_TEXT)).replaceAll("\\p{Cntrl}", " ");
    }
}
