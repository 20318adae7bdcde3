package org.eeoutbox.jpa.payload;

import jakarta.json.JsonValue;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.Deque;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.xml.datatype.XMLGregorianCalendar;

/** Finds the declared classes that JSON-B writes, but that a typed consumer would not get back as they were. */
final class ReadProblems {

    /** The library types that JSON-B restores, besides primitives, enums and collection classes. */
    private static final Set<Class<?>> RESTORED = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigDecimal.class,
            BigInteger.class,
            AtomicBoolean.class,
            UUID.class,
            URI.class,
            URL.class,
            Path.class,
            Optional.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class,
            Instant.class,
            Duration.class,
            Period.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            YearMonth.class,
            MonthDay.class,
            ZoneId.class,
            ZoneOffset.class,
            Date.class,
            java.sql.Date.class,
            Timestamp.class,
            Calendar.class,
            GregorianCalendar.class,
            XMLGregorianCalendar.class,
            Collection.class,
            List.class,
            Set.class,
            SequencedSet.class,
            SortedSet.class,
            NavigableSet.class,
            EnumSet.class,
            Queue.class,
            Deque.class,
            Map.class,
            SequencedMap.class,
            SortedMap.class,
            NavigableMap.class);

    static final String NOT_RESTORED =
            "JSON-B cannot restore that type. Use a String, a List, a Map or a record, or add a @JsonbTypeAdapter.";

    private ReadProblems() {}

    /** A message with the cause and the fix; the origin is the property that has the type. */
    static Optional<String> of(Class<?> type, String origin) {
        Optional<String> reason = Shape.isLibrary(type) ? ofLibrary(type) : ofApplication(type);
        return JacksonTrees.problem(type).or(() -> reason.map(found -> message(type, origin, found)));
    }

    static String message(Class<?> type, String origin, String reason) {
        String subject = origin.equals(type.getName()) ? origin : type.getName() + " in " + origin;
        return "A typed consumer may not get the " + subject + " as it was fired: " + reason;
    }

    private static Optional<String> ofLibrary(Class<?> type) {
        if (type == Object.class || type == Number.class) {
            return Optional.of("JSON-B reads every number as a BigDecimal and every object as a Map. Declare the"
                    + " value's own type.");
        }
        return isRestored(type) ? Optional.empty() : Optional.of(NOT_RESTORED);
    }

    static boolean isRestored(Class<?> library) {
        return RESTORED.contains(library)
                || JdkValues.reads(library)
                || JsonValue.class.isAssignableFrom(library)
                || (Parts.isContainer(library) && hasDefaultConstructor(library));
    }

    private static Optional<String> ofApplication(Class<?> type) {
        if (type.isPrimitive()) {
            return Optional.empty();
        }
        if (Modifier.isAbstract(type.getModifiers())) {
            return JsonbClass.inherits(type, JsonbTypeInfo.class)
                    ? Optional.empty()
                    : Optional.of("the payload does not name the subclass. List the subclasses in @JsonbTypeInfo.");
        }
        if (!type.isRecord() && Creators.of(type).isEmpty() && !hasDefaultConstructor(type)) {
            return Optional.of(
                    "JSON-B cannot create it, since it has no public or protected constructor without parameters. "
                            + Creators.ADD_ONE);
        }

        // A record's canonical constructor is called even where JSON-B would choose another.
        List<String> doubtful = CanonicalRecords.supports(type) ? List.of() : doubtful(type);
        if (!doubtful.isEmpty() && Creators.of(type).isPresent()) {
            return Optional.of(
                    "JSON-B cannot set " + doubtful
                            + (Creators.hasUnnamedParameter(type)
                                    ? ", since " + Creators.UNNAMED
                                    : ". Unless these are constant or derived, give its @JsonbCreator parameters of these names."));
        }
        return doubtful.isEmpty()
                ? Optional.empty()
                : Optional.of("JSON-B cannot set " + doubtful + ". Unless these are constant or derived, use a record,"
                        + " add setters and fields that are not final, or mark a constructor @JsonbCreator.");
    }

    static boolean hasVariableComponent(Class<?> type) {
        return type.isRecord()
                && Stream.of(type.getRecordComponents())
                        .anyMatch(component -> component.getGenericType() instanceof TypeVariable<?>);
    }

    /** A field that is restored under another name casts no doubt on computed getters. */
    private static List<String> doubtful(Class<?> type) {
        JsonbClass model = new JsonbClass(type);
        List<Property> properties = new ArrayList<>(model.declared);
        properties.removeAll(RenamedFields.of(type, properties));
        return model.doubtful(properties);
    }

    private static boolean hasDefaultConstructor(Class<?> type) {
        return !Modifier.isAbstract(type.getModifiers())
                && Stream.of(type.getDeclaredConstructors())
                        .anyMatch(constructor -> constructor.getParameterCount() == 0
                                && (Modifier.isPublic(constructor.getModifiers())
                                        || Modifier.isProtected(constructor.getModifiers())));
    }
}
