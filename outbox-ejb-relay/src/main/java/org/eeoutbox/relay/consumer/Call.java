package org.eeoutbox.relay.consumer;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.Envelope;

/**
 * One call of a consumer method, which is made at most once.
 *
 * @param channel as {@code @Incoming} names it
 * @param consumer the name in {@code @Idempotent}, or else the simple name of the bean's class
 * @param method the names of the bean's class and the method
 * @param body decodes the payload and calls the bean
 */
public record Call(
        String channel,
        String consumer,
        String method,
        Envelope event,
        CallOutcome outcome,
        Function<TenantScope, Optional<Throwable>> body) {

    /**
     * Makes the call, as the tenant and in a request context.
     *
     * @return the failure, redacted if the event is encrypted; also an {@code Error}, which must not end the channel
     */
    public Optional<Throwable> run(TenantScope tenant) {
        return body.apply(tenant);
    }

    /** Returns the id of this call's event, for log and error messages. */
    public String eventId() {
        return idOf(event);
    }

    /** Returns an event's id, or "without id", for log and error messages. */
    public static String idOf(Envelope event) {
        return event.metadata().attribute("id").orElse("without id");
    }

    /** Whether a thread's stack shows that its consumer has returned, and that only the manual ack is missing. */
    public static boolean awaitsAck(StackTraceElement[] frames) {
        return Stream.of(frames)
                .anyMatch(frame -> frame.getClassName().equals(DeliveredMessage.class.getName())
                        && frame.getMethodName().equals("awaitAckOrNack"));
    }
}
