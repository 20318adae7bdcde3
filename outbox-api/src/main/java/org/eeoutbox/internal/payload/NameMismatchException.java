package org.eeoutbox.internal.payload;

import org.eeoutbox.OutboxPayloadException;

/** A payload has a value under another name, or in another place, than its class expects. The message quotes no value. */
public final class NameMismatchException extends OutboxPayloadException {
    private static final long serialVersionUID = 1L;

    NameMismatchException(Class<?> owner, String explanation) {
        super("The payload cannot be read as " + owner.getName() + ": " + explanation);
    }
}
