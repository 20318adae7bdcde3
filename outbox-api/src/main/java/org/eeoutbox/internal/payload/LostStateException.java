package org.eeoutbox.internal.payload;

import org.eeoutbox.OutboxPayloadException;
import org.jspecify.annotations.NullMarked;

/** A payload holds a value that the consumer's class cannot be given. The message quotes nothing of the payload. */
@NullMarked
public final class LostStateException extends OutboxPayloadException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception for one property.
     *
     * @param type the class that has the property
     * @param property its name in JSON
     * @param creator the annotation that marks a constructor for the JSON library
     */
    public LostStateException(Class<?> type, String property, String creator) {
        this(
                property,
                type.getName()
                        + " has no setter, writable field or constructor parameter of that name and type. Use a record, add a"
                        + " setter and a field that is not final, or mark a constructor " + creator
                        + " and name its parameters as in the payload.");
    }

    /**
     * Creates an exception whose cause is known.
     *
     * @param property its name in JSON
     * @param explanation the cause and the fix
     */
    public LostStateException(String property, String explanation) {
        super("The payload's '" + property + "' would be lost: " + explanation);
    }
}
