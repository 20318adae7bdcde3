package org.eeoutbox.relay.consumer;

import org.eeoutbox.OutboxException;
import org.jspecify.annotations.Nullable;

/** An event's tenant is missing or unknown, or cannot be entered. Such an event is kept, whatever {@code on-failure} says. */
public final class TenantException extends OutboxException {

    private static final long serialVersionUID = 1L;

    /** The message has the cause and the fix. */
    public TenantException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** A tenant's name for a message. It may come from any producer. */
    public static String quote(String tenant) {
        return "'" + ConsumerLog.printable(tenant) + "'";
    }
}
