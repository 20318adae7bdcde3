package org.eeoutbox.internal.payload;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.eeoutbox.OutboxMessage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes a payload from the JDBC driver to the broker's client without the copies that keep {@link OutboxMessage} immutable
 * for applications. An array that has passed through here must never be changed or handed to an application.
 */
@NullMarked
public final class SharedPayload {

    private static final VarHandle OF_MESSAGE = payloadOf(OutboxMessage.class);
    private static final VarHandle OF_BUILDER = payloadOf(OutboxMessage.Builder.class);

    private SharedPayload() {}

    /**
     * Reads a message's own array.
     *
     * @param message any message
     * @return {@code null} for a tombstone
     */
    public static byte @Nullable [] of(OutboxMessage message) {
        return (byte[]) OF_MESSAGE.get(message);
    }

    /**
     * Makes an array the payload of the message that is being built.
     *
     * @param message its builder
     * @param payload {@code null} for a tombstone
     */
    public static void set(OutboxMessage.Builder message, byte @Nullable [] payload) {
        OF_BUILDER.set(message, payload);
    }

    private static VarHandle payloadOf(Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                    .findVarHandle(type, "payload", byte[].class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type + " has no payload field.", e);
        }
    }
}
