package org.eeoutbox.jpa.capture;

import java.lang.reflect.Member;
import java.math.BigInteger;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.reflect.AggregateIds;
import org.eeoutbox.internal.reflect.Members;
import org.eeoutbox.internal.reflect.TextMember;

/** Reads the member of an event that holds the aggregate's id: one marked {@link AggregateId}, or a configured one. */
final class AggregateIdAccessor {

    private final TextMember member;
    private final boolean allowsZero;
    private final String howToAllowZero;

    private AggregateIdAccessor(TextMember member) {
        this(member, member.allowsZero(), "write @AggregateId(allowZero = true)");
    }

    private AggregateIdAccessor(TextMember member, boolean allowsZero, String howToAllowZero) {
        this.member = member;
        this.allowsZero = allowsZero;
        this.howToAllowZero = howToAllowZero;
    }

    /** Applies a mapped class's setting. The advice completes "If 0 is a real id, ...". */
    AggregateIdAccessor allowingZero(boolean allowed, String advice) {
        return new AggregateIdAccessor(member, allowsZero || allowed, advice);
    }

    static AggregateIdAccessor of(Class<?> eventClass) {
        List<Member> marked = Members.marked(eventClass, AggregateId.class);
        if (marked.isEmpty()) {
            throw new OutboxConfigurationException("The event class " + eventClass.getName() + " has no @AggregateId."
                    + " Mark the component, field or method that holds the aggregate's id.");
        }
        if (marked.size() > 1) {
            throw new OutboxConfigurationException("The event class " + eventClass.getName() + " has several"
                    + " @AggregateId: " + names(marked) + ". Mark one of them.");
        }
        Member member = marked.get(0);
        return checked(
                member, "The @AggregateId '" + member.getName() + "' of the event class " + eventClass.getName());
    }

    /** A member that the configuration names, by the name of a record component, method, property or field. */
    static AggregateIdAccessor of(Class<?> eventClass, String name, String key) {
        return Members.named(eventClass, name)
                .map(member ->
                        checked(member, "'" + key + "' names '" + name + "' of " + eventClass.getName() + ", which"))
                .orElseThrow(() -> new OutboxConfigurationException("'" + key + "' is '" + name + "', and "
                        + eventClass.getName() + " has no method '" + name + "()' or '" + Members.getter(name)
                        + "()' without"
                        + " parameters and no field '" + name + "'. Name the one that holds the aggregate's id."));
    }

    /** Checks that the member can be read and is of a type that makes a key. */
    private static AggregateIdAccessor checked(Member member, String subject) {
        return new AggregateIdAccessor(TextMember.of(member, subject, TextMember::isIdType, AggregateIds.ADVICE));
    }

    private static String names(List<Member> members) {
        return String.join(", ", members.stream().map(Member::getName).toList());
    }

    /** The text form of the id of one event; {@code null} if it has none. */
    String idOf(Object event) {
        return member.read(event, "the aggregate id");
    }

    /** Refuses an integer 0, which is what an entity has before the database generates its id. */
    void checkAssigned(String id, Class<?> eventClass) {
        if (allowsZero || !id.equals("0")) {
            return;
        }
        String fix =
                "If the database generates the id, call em.flush() after em.persist(), before you create the event."
                        + " If 0 is a real id, " + howToAllowZero + ".";
        throw new OutboxMessageException(
                "An event of the class " + eventClass.getName() + " has the aggregate id 0. " + fix);
    }

    /** The text form of an id that is given without an event, as a value object or as its content. */
    String textOf(Object id, Class<?> eventClass) {
        String text = id == null ? null : member.readValue(id, TextMember::isIdType, "the aggregate id");
        if (text == null) {
            throw new OutboxMessageException("The aggregate id for " + eventClass.getName() + " is "
                    + (id == null ? "null" : "a " + id.getClass().getName() + ", which yields no id")
                    + ". Pass the value that the event's @AggregateId has.");
        }
        Class<?> type = member.textType();
        if (!TextMember.ID_TYPES.contains(type)) {
            return text;
        }
        // Text that differs from the stored form would match nothing, which looks like a cancellation that is too late.
        boolean uuid = type == UUID.class;
        try {
            return (uuid ? UUID.fromString(text) : new BigInteger(text)).toString();
        } catch (IllegalArgumentException e) {
            throw new OutboxMessageException(
                    "The aggregate id for " + eventClass.getName() + " is a "
                            + id.getClass().getName()
                            + " that is not " + (uuid ? "a UUID" : "an integer")
                            + ". Pass the value that the event's @AggregateId has.",
                    e);
        }
    }
}
