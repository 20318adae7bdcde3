package org.eeoutbox.jpa.capture.metadata;

import java.lang.reflect.Member;
import java.math.BigDecimal;
import java.net.URI;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.EventHeader;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.Sensitive;
import org.eeoutbox.internal.reflect.Members;
import org.eeoutbox.internal.reflect.TextMember;

/** Reads the {@link EventHeader} members of an event class and of its subtypes. Thread-safe. */
public final class EventHeaders {

    private static final Set<Class<?>> TYPES = Set.of(
            Boolean.class,
            Character.class,
            Byte.class,
            Float.class,
            Double.class,
            BigDecimal.class,
            URI.class,
            Currency.class,
            Locale.class);

    private final Map<Class<?>, List<Header>> byClass = new ConcurrentHashMap<>();

    private record Header(String name, boolean extension, String property, TextMember member) {}

    public EventHeaders(Class<?> eventClass) {
        byClass.put(eventClass, find(eventClass));
    }

    /** The sorted names of the properties whose values a class copies into headers. */
    public static List<String> propertiesOf(Class<?> eventClass) {
        return find(eventClass).stream().map(Header::property).sorted().toList();
    }

    public void addTo(OutboxMessage.Builder message, Object event) {
        for (Header header : byClass.computeIfAbsent(event.getClass(), EventHeaders::find)) {
            String value = header.member().read(event, "a header");
            if (value != null) {
                add(message, header.name(), value, header.extension());
            }
        }
    }

    static void add(OutboxMessage.Builder message, String name, String value, boolean extension) {
        if (name.startsWith("outbox_")) {
            throw new OutboxMessageException("The header '" + name + "' has the reserved prefix 'outbox_'. Rename it.");
        }
        if (extension) {
            message.extension(name, value);
        } else {
            message.header(name, value);
        }
    }

    private static List<Header> find(Class<?> eventClass) {
        List<Member> marked;
        try {
            marked = Members.marked(eventClass, EventHeader.class);
        } catch (LinkageError e) {
            // A library's class that names an absent optional dependency, and so has none of our annotations.
            return List.of();
        }
        Map<String, Header> headers = new TreeMap<>();
        for (Member member : marked) {
            Header header = header(eventClass, member);
            Header other = headers.putIfAbsent(header.name(), header);
            if (other != null && !other.property().equals(header.property())) {
                throw new OutboxConfigurationException(
                        "The event class " + eventClass.getName() + " has two @EventHeader named '" + header.name()
                                + "': " + other.property() + " and " + header.property() + ". Rename one.");
            }
        }
        return List.copyOf(headers.values());
    }

    private static Header header(Class<?> eventClass, Member member) {
        String subject = "The @EventHeader '" + member.getName() + "' of the event class " + eventClass.getName();
        if (Members.isSensitive(eventClass, member) || Members.type(member).isAnnotationPresent(Sensitive.class)) {
            throw TextMember.sensitive(subject);
        }
        EventHeader mark = Members.annotation(member, EventHeader.class);
        String property = Members.propertyName(member);
        String implicit = mark.extension() ? property.toLowerCase(Locale.ROOT) : property;
        String name = mark.value().isEmpty() ? implicit : mark.value();
        try {
            add(OutboxMessage.about("aggregate", "id"), name, "", mark.extension());
        } catch (OutboxMessageException e) {
            // No cause: servers report the root cause, which does not name the class.
            throw new OutboxConfigurationException(subject + " is invalid: " + e.getMessage());
        }
        String advice = "Use a String, a UUID, a number, a boolean, an enum or a type of java.time.";
        return new Header(
                name, mark.extension(), property, TextMember.of(member, subject, EventHeaders::isText, advice));
    }

    private static boolean isText(Class<?> type) {
        return TextMember.isIdType(type)
                || TYPES.contains(type)
                || (type.isPrimitive() && type != void.class)
                || (!type.isArray() && type.getPackageName().equals("java.time"));
    }
}
