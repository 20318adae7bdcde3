package org.eeoutbox.internal.consumer;

import java.lang.reflect.Method;
import java.util.ServiceLoader;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the host's {@link LazyResultType} and stages. Servers have no such type, so they leave a method that returns a
 * {@code Uni} to Reactive Messaging. Thread-safe.
 */
@NullMarked
public final class LazyResults {

    private static final @Nullable LazyResultType OF_HOST = ServiceLoader.load(
                    LazyResultType.class, LazyResultType.class.getClassLoader())
            .findFirst()
            .orElse(null);

    private LazyResults() {}

    /**
     * Checks whether a consumer returns a lazy result, such as a {@code Uni}.
     *
     * @param method the consumer
     * @return whether it is the host's lazy type
     */
    public static boolean isReturnedBy(Method method) {
        return OF_HOST != null && OF_HOST.type().equals(method.getReturnType());
    }

    /**
     * Runs a lazy result to its end, in the thread's transaction if there is one.
     *
     * @param result what a consumer has returned
     * @return a finished stage for a lazy result, and any other as it is
     */
    public static @Nullable Object run(@Nullable Object result) {
        return OF_HOST != null && result != null && OF_HOST.type().isInstance(result) ? OF_HOST.run(result) : result;
    }

    /**
     * Converts an interceptor's completion stage back to a lazy result, if the consumer declares one.
     *
     * @param method the consumer
     * @param result a stage, or null
     * @return a value of the method's return type
     */
    public static @Nullable Object asReturnedBy(Method method, @Nullable Object result) {
        return OF_HOST != null && isReturnedBy(method) && result instanceof CompletionStage<?> stage
                ? OF_HOST.of(stage)
                : result;
    }
}
