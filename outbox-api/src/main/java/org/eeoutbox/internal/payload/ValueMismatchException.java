package org.eeoutbox.internal.payload;

import org.eeoutbox.OutboxPayloadException;
import org.jspecify.annotations.NullMarked;

/** A value in a payload does not fit the type of its property. The message quotes nothing of the payload. */
@NullMarked
public final class ValueMismatchException extends OutboxPayloadException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception for one property.
     *
     * @param owner the class that has the property
     * @param property its name in JSON; empty for the payload as a whole
     * @param expected the property's type, or that of its elements or keys
     */
    public ValueMismatchException(Class<?> owner, String property, Class<?> expected) {
        super("The payload cannot be read as " + owner.getName()
                + (property.isEmpty() ? ": it" : ": its '" + property + "'") + " holds a value that "
                + (expected.isEnum()
                        ? "is not a constant of the enum " + expected.getName()
                                + ". Add the constant to the enum, or restore it if it was removed or renamed."
                        : "does not fit the type " + expected.getTypeName()
                                + ". Give the property the type that the producer uses.")
                + " To convert the value instead, raise the event's version and add an Upcaster bean.");
    }
}
