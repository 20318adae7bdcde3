package org.eeoutbox.jpa.capture.metadata;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.reflect.Members;
import org.eeoutbox.internal.reflect.TextMember;
import org.eeoutbox.spi.MappedEvent;

/** Reads the {@link AvailableAt} member of an event class and of its subtypes. Thread-safe. */
public final class DueTimes {

    private static final String ATTRIBUTE = "available-at";
    private static final Set<Type> TYPES =
            Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class, Date.class, Duration.class);

    private final Map<Class<?>, Optional<Member>> byClass = new ConcurrentHashMap<>();
    private final Optional<Member> configured;

    public DueTimes(Class<?> eventClass) {
        this(eventClass, Optional.empty());
    }

    public DueTimes(Class<?> eventClass, MappedEvent mapped) {
        this(eventClass, mapped.value(ATTRIBUTE).map(name -> named(eventClass, name, mapped.key(ATTRIBUTE))));
    }

    private DueTimes(Class<?> eventClass, Optional<Member> configured) {
        this.configured = configured;
        byClass.put(eventClass, configured.or(() -> marked(eventClass)));
    }

    /** Schedules the message if the event has a due time. */
    public void addTo(OutboxMessage.Builder message, Object event) {
        configured
                .or(() -> byClass.computeIfAbsent(event.getClass(), DueTimes::marked))
                .flatMap(member -> read(member, event))
                .ifPresent(due -> schedule(message.unordered().cancellable(), due));
    }

    private static Optional<?> read(Member member, Object event) {
        Object value = TextMember.valueOf(member, event, event, "the due time");
        if (GeneratedTimes.isUnset(member, event, value)) {
            return Optional.empty();
        }
        if (value == null) {
            throw new OutboxMessageException(subject(member, event.getClass()) + " is null. Set it before firing the"
                    + " event. To publish some events at once, make it an Optional and leave that empty.");
        }
        Optional<?> time = value instanceof Optional<?> optional ? optional : Optional.of(value);
        try {
            return time.map(GeneratedTimes::toJdk);
        } catch (DateTimeException | ArithmeticException e) {
            throw new OutboxMessageException(
                    subject(member, event.getClass()) + " is out of range. Give a time from 1970 to 9999.", e);
        }
    }

    @SuppressWarnings("JavaUtilDate") // java.sql.Date does not support toInstant().
    private static void schedule(OutboxMessage.Builder message, Object due) {
        if (due instanceof Duration delay) {
            message.availableAfter(delay);
        } else if (due instanceof Date date) {
            message.availableAt(Instant.ofEpochMilli(date.getTime()));
        } else {
            message.availableAt(Instant.from((TemporalAccessor) due));
        }
    }

    private static Member named(Class<?> eventClass, String name, String key) {
        return checked(
                Members.named(eventClass, name)
                        .orElseThrow(() -> new OutboxConfigurationException("'" + key + "' is '" + name + "', and "
                                + eventClass.getName() + " has no method, property or field of that name. Name the"
                                + " one that holds the time at which to publish the event.")),
                eventClass);
    }

    private static Optional<Member> marked(Class<?> eventClass) {
        List<Member> marked;
        try {
            marked = Members.marked(eventClass, AvailableAt.class);
        } catch (LinkageError e) {
            // A library's class that names an absent optional dependency, and so has none of our annotations.
            return Optional.empty();
        }
        List<String> names =
                marked.stream().map(Members::propertyName).distinct().toList();
        if (names.size() > 1) {
            throw new OutboxConfigurationException("The event class " + eventClass.getName() + " has several"
                    + " @AvailableAt: " + String.join(", ", names) + ". Mark one of them.");
        }
        return marked.stream().findFirst().map(member -> checked(member, eventClass));
    }

    private static Member checked(Member member, Class<?> eventClass) {
        String subject = subject(member, eventClass);
        Type type = member instanceof Field field ? field.getGenericType() : ((Method) member).getGenericReturnType();
        Type time = type instanceof ParameterizedType generic
                        && generic.getRawType().equals(Optional.class)
                ? generic.getActualTypeArguments()[0]
                : type;
        if (!TYPES.contains(time)
                && !GeneratedTimes.isProtobufTime(time)
                && !(time instanceof Class<?> other && Date.class.isAssignableFrom(other))) {
            String advice = GeneratedTimes.advice(eventClass)
                    .orElse("Use an Instant, OffsetDateTime, ZonedDateTime, Date or Duration, or mark a method that"
                            + " converts it to one.");
            throw new OutboxConfigurationException(
                    subject + " is a " + type.getTypeName() + ", which does not identify an instant. " + advice);
        }
        if (member instanceof Method method && method.getParameterCount() > 0) {
            throw new OutboxConfigurationException(subject + " takes parameters. Mark a method without any.");
        }
        if (!((AccessibleObject) member).trySetAccessible()) {
            throw new OutboxConfigurationException(
                    subject + " cannot be read. Open its package to org.eeoutbox.jpa, or make it public.");
        }
        return member;
    }

    private static String subject(Member member, Class<?> eventClass) {
        return "The @AvailableAt '" + member.getName() + "' of the event class " + eventClass.getName();
    }
}
