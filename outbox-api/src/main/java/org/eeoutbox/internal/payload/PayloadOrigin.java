package org.eeoutbox.internal.payload;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * What is known about the writer of a payload.
 *
 * @param relation how the consumer's class relates to the writer's
 * @param encrypted whether the payload's names must stay out of messages
 * @param header read only if the payload differs from the class, since it may have to be decrypted
 */
public record PayloadOrigin(Relation relation, boolean encrypted, Supplier<Optional<FieldsHeader>> header) {

    /** A payload without any metadata. */
    public static final PayloadOrigin UNKNOWN = new PayloadOrigin(Relation.VIEW, false, Optional::empty);

    /** How the consumer's class relates to the writer's. */
    public enum Relation {
        /** The class is only consumed. It may leave out properties, and its initial values are its own defaults. */
        VIEW,
        /** The class declares the event, but an upcaster has changed the payload, or a subclass has written it. */
        RELATED,
        /** The class declares the event, so some release of it has written the payload. */
        SAME
    }
}
