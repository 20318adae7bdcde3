package org.eeoutbox.internal.reflect;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.Sensitive;
import org.jspecify.annotations.Nullable;

/** Reads a member of an event as text, through the value objects that wrap it. Immutable. */
public final class TextMember {

    /** The types of an aggregate id besides text and enums. */
    public static final Set<Class<?>> ID_TYPES = Set.of(
            UUID.class, int.class, Integer.class, long.class, Long.class, short.class, Short.class, BigInteger.class);

    private static final int MAX_WRAPPERS = 5;

    private final List<Member> path;
    private final Class<?> textType;

    private TextMember(List<Member> path, Class<?> textType) {
        this.path = path;
        this.textType = textType;
    }

    /**
     * Checks that a member leads to a type that has a stable text form.
     *
     * @param subject begins an error message
     * @param isText selects those types
     * @param advice names them in an error message
     */
    public static TextMember of(Member member, String subject, Predicate<Class<?>> isText, String advice) {
        return of(List.of(member), Members.type(member), subject, isText, advice);
    }

    /** Checks a class whose instances are given without an event. The result {@linkplain #read reads} such an instance. */
    static TextMember ofValue(Class<?> type, String subject, Predicate<Class<?>> isText, String advice) {
        return of(List.of(), type, subject, isText, advice);
    }

    private static TextMember of(
            List<Member> start, Class<?> outermost, String subject, Predicate<Class<?>> isText, String advice) {
        List<Member> path = new ArrayList<>(start);
        Class<?> type = outermost;
        for (int wrappers = 0; !isText.test(type); wrappers++) {
            List<Member> content = content(type);
            if (content.size() != 1 || wrappers == MAX_WRAPPERS) {
                throw new OutboxConfigurationException(subject + " is a " + outermost.getName() + ". " + advice
                        + " A value object needs one field of such a type, or one @AggregateId member, at most "
                        + MAX_WRAPPERS + " levels deep.");
            }
            Member inner = content.get(0);
            if (Members.isSensitive(type, inner) || Members.type(inner).isAnnotationPresent(Sensitive.class)) {
                throw sensitive(subject);
            }
            path.add(inner);
            type = Members.type(inner);
        }
        for (Member each : path) {
            if (each instanceof Method method && method.getParameterCount() > 0) {
                throw new OutboxConfigurationException(subject + " takes parameters. " + advice);
            }
            if (!((AccessibleObject) each).trySetAccessible()) {
                throw new OutboxConfigurationException(
                        subject + " cannot be read. Open its package to org.eeoutbox, or make it public.");
            }
        }
        return new TextMember(path, type);
    }

    /** Whether values of the type can be an aggregate id. */
    public static boolean isIdType(Class<?> type) {
        return ID_TYPES.contains(type) || type.isEnum() || CharSequence.class.isAssignableFrom(type);
    }

    /** The problem of a member that is secret, and would be published as text. */
    public static OutboxConfigurationException sensitive(String subject) {
        return new OutboxConfigurationException(subject + " is @Sensitive or part of a @Sensitive class, but would be"
                + " published in clear text. Use another value, or mark only the members that are secret.");
    }

    /** The JDK's fields are not ours to read, and those of an entity's proxy are empty. */
    private static List<Member> content(Class<?> type) {
        List<Member> marked = Members.marked(type, AggregateId.class);
        if (!marked.isEmpty() || type.getName().startsWith("java.") || isEntity(type)) {
            return marked;
        }
        return EventClasses.hierarchy(type).stream()
                .<Member>flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .filter(field -> !field.isSynthetic() && !WovenFields.includes(field))
                .toList();
    }

    /** Matches the annotation by name, since the API also runs without Jakarta Persistence. */
    private static boolean isEntity(Class<?> type) {
        return Stream.of(type.getAnnotations())
                .anyMatch(each -> each.annotationType().getName().equals("jakarta.persistence.Entity"));
    }

    /** The type that has the text form, inside any value objects. */
    public Class<?> textType() {
        return textType;
    }

    /** Whether the text "0" is a real id: it is no integer, or a member on the way has {@link AggregateId#allowZero}. */
    public boolean allowsZero() {
        return !ID_TYPES.contains(textType)
                || path.stream()
                        .flatMap(member -> Members.findAnnotation(member, AggregateId.class).stream())
                        .anyMatch(AggregateId::allowZero);
    }

    /** Reads this member of an event as text. Null if the member or the content of a value object is null. */
    @Nullable
    public String read(Object event, String purpose) {
        return read(path, event, purpose);
    }

    /** Reads the text of a given value of the member's type, or of a type that the member wraps. Returns null for any other type. */
    @Nullable
    public String readValue(Object value, Predicate<Class<?>> isText, String purpose) {
        for (int i = 0; i < path.size(); i++) {
            if (Members.type(path.get(i)).isInstance(value)) {
                return read(path.subList(i + 1, path.size()), value, purpose);
            }
        }
        return isText.test(value.getClass()) ? read(List.of(), value, purpose) : null;
    }

    /** Reads an accessible member of an event, or of a value object in it. */
    public static @Nullable Object valueOf(Member member, Object owner, Object event, String purpose) {
        try {
            return member instanceof Field field ? field.get(owner) : ((Method) member).invoke(owner);
        } catch (InvocationTargetException e) {
            throw new OutboxMessageException(
                    "The method '" + member.getName() + "', which gives " + purpose + " of "
                            + event.getClass().getName() + ", failed: see the cause.",
                    e.getTargetException());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("It was made accessible.", e);
        }
    }

    private static @Nullable String read(List<Member> members, Object start, String purpose) {
        Object value = start;
        for (Member member : members) {
            value = valueOf(member, value, start, purpose);
            if (value == null) {
                return null;
            }
        }
        if (value instanceof Locale locale) {
            return locale.toLanguageTag();
        }
        return value instanceof Enum<?> constant ? constant.name() : value.toString();
    }
}
