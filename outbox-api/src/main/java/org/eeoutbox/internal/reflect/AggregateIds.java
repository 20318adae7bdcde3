package org.eeoutbox.internal.reflect;

import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessageException;
import org.jspecify.annotations.Nullable;

/** Gives an id that is passed without an event the text that it has as an event's {@link AggregateId}. */
public final class AggregateIds {

    /** Names the types of an id in an error message. */
    public static final String ADVICE = "Use a String, a UUID, an integer or an enum.";

    private AggregateIds() {}

    /**
     * Returns the text by which an aggregate's events are found.
     *
     * @throws OutboxMessageException if the id is null, has no content or is of an unsupported type
     */
    public static String text(@Nullable Object id) {
        return text(id, false);
    }

    /** Like {@link #text(Object)}, but also refuses an integer 0, which an entity has before the database generates its id. */
    public static String textOfAssigned(@Nullable Object id) {
        return text(id, true);
    }

    private static String text(@Nullable Object id, boolean mustBeAssigned) {
        if (id == null) {
            throw unassigned("null", "");
        }
        TextMember reader = readerOf(id);
        String text = reader.read(id, "the aggregate id");
        if (text == null) {
            throw unassigned("a " + id.getClass().getName() + " that contains null", "");
        }
        if (mustBeAssigned && text.equals("0") && !reader.allowsZero()) {
            throw unassigned("0", " If 0 is a real id, pass it as the String \"0\".");
        }
        return text;
    }

    private static TextMember readerOf(Object id) {
        // An enum constant with a body has a class of its own.
        Class<?> type = id instanceof Enum<?> constant ? constant.getDeclaringClass() : id.getClass();
        try {
            return TextMember.ofValue(type, "The aggregate id", TextMember::isIdType, ADVICE);
        } catch (OutboxConfigurationException e) {
            throw new OutboxMessageException(String.valueOf(e.getMessage()), e);
        }
    }

    private static OutboxMessageException unassigned(String value, String otherFix) {
        return new OutboxMessageException("The aggregate id is " + value
                + ". If the database generates it, call em.flush() after em.persist(), before you use the id."
                + otherFix);
    }
}
