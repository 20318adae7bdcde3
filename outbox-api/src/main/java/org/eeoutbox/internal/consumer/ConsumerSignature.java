package org.eeoutbox.internal.consumer;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

/**
 * What a consumer method's declaration says, for the dispatcher and the inbox alike. Goes by names, since a server may lack
 * Reactive Messaging.
 *
 * @param method the method
 */
@NullMarked
public record ConsumerSignature(Method method) {

    private static final String MESSAGING = "org.eclipse.microprofile.reactive.messaging.";

    /**
     * Reads the inbox's name for the consumer.
     *
     * @return that of the method's {@code @Idempotent}, or else of its class's
     */
    public Optional<String> idempotentName() {
        return Optional.ofNullable(method.getAnnotation(Idempotent.class))
                .or(() -> Optional.ofNullable(method.getDeclaringClass().getAnnotation(Idempotent.class)))
                .map(Idempotent::value);
    }

    /**
     * Lists the channels that the method reads.
     *
     * @return empty if it is not {@code @Incoming}
     */
    public List<String> channels() {
        return Stream.of(method.getAnnotations())
                .flatMap(each -> channels(each).stream())
                .distinct()
                .toList();
    }

    /**
     * Lists the channels that one annotation names.
     *
     * @param annotation any
     * @return empty unless it is {@code @Incoming}, or the container of repeated ones
     */
    public static List<String> channels(Annotation annotation) {
        if (!isIncoming(annotation)) {
            return List.of();
        }
        Object value = value(annotation);
        return value instanceof Annotation[] repeated
                ? Stream.of(repeated)
                        .flatMap(each -> channels(each).stream())
                        .distinct()
                        .toList()
                : List.of((String) value);
    }

    /**
     * Recognises {@code @Incoming}.
     *
     * @param annotation any
     * @return also for the container of repeated ones
     */
    public static boolean isIncoming(Annotation annotation) {
        String name = annotation.annotationType().getName();
        return name.equals(MESSAGING + "Incoming")
                || name.equals("io.smallrye.reactive.messaging.annotations.Incomings");
    }

    /**
     * Finds out whether the method's result goes to another channel.
     *
     * @return whether it is {@code @Outgoing}
     */
    public boolean isOutgoing() {
        return has(MESSAGING + "Outgoing", "io.smallrye.reactive.messaging.annotations.Outgoings");
    }

    /**
     * Finds out whether a container runs the method on another thread.
     *
     * @return whether it is the {@code @Asynchronous} of EJB or of Jakarta Concurrency
     */
    public boolean isAsynchronous() {
        return has("jakarta.ejb.Asynchronous", "jakarta.enterprise.concurrent.Asynchronous");
    }

    /**
     * Looks for an annotation of MicroProfile Fault Tolerance.
     *
     * @param simpleName such as {@code Retry}
     * @return whether the method or its class has it
     */
    public boolean hasFaultTolerance(String simpleName) {
        return has("org.eclipse.microprofile.faulttolerance." + simpleName);
    }

    /**
     * Reads the method's {@code @Acknowledgment}.
     *
     * @return the name of its strategy
     */
    public Optional<String> acknowledgment() {
        return Stream.of(method.getAnnotations())
                .filter(each -> each.annotationType().getName().equals(MESSAGING + "Acknowledgment"))
                .map(each -> value(each).toString())
                .findFirst();
    }

    /**
     * Looks for annotations.
     *
     * @param names their full names
     * @return whether the method or its class has one of them
     */
    public boolean has(String... names) {
        return Stream.concat(
                        Stream.of(method.getAnnotations()),
                        Stream.of(method.getDeclaringClass().getAnnotations()))
                .anyMatch(each -> List.of(names).contains(each.annotationType().getName()));
    }

    private static Object value(Annotation annotation) {
        try {
            return annotation.annotationType().getMethod("value").invoke(annotation);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read " + annotation, e);
        }
    }
}
