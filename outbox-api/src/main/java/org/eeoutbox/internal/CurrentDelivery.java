package org.eeoutbox.internal;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Passes an event's metadata from the dispatcher to the {@code @Idempotent} interceptor, past the method's signature. */
@NullMarked
public final class CurrentDelivery {

    private record Call(Method method, EventMetadata metadata) {}

    private static final ThreadLocal<Call> CURRENT = new ThreadLocal<>();

    private CurrentDelivery() {}

    /**
     * Calls a consumer on this thread.
     *
     * @param method the consumer
     * @param metadata its event
     * @param invocation calls the method
     * @return the method's result
     * @throws Exception whatever the invocation throws
     */
    public static @Nullable Object call(Method method, EventMetadata metadata, Callable<@Nullable Object> invocation)
            throws Exception {
        CURRENT.set(new Call(method, metadata));
        try {
            return invocation.call();
        } finally {
            CURRENT.remove();
        }
    }

    /**
     * Finds the event that is being delivered.
     *
     * @param method an intercepted method
     * @return empty unless the dispatcher is calling that very method on this thread
     */
    public static Optional<EventMetadata> of(Method method) {
        return Optional.ofNullable(CURRENT.get())
                .filter(call -> call.method().equals(method))
                .map(Call::metadata);
    }
}
