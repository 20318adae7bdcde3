package org.eeoutbox.jpa.payload;

import jakarta.persistence.Entity;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.jpa.payload.JacksonAnnotations.Direction;
import org.jspecify.annotations.Nullable;

/** Finds what must not be written, among the classes whose properties a payload has. Thread-safe. */
public final class FiredClassCheck {
    private final AcceptedClasses accepted;

    /** The configuration may accept a class as it is. */
    public FiredClassCheck(Config config) {
        this.accepted = new AcceptedClasses(config);
    }

    /** Includes the proxies of entities, which have no annotation themselves. */
    public static boolean isEntity(Class<?> type) {
        return entityOf(type) != null;
    }

    private static @Nullable Class<?> entityOf(@Nullable Class<?> type) {
        return type == null || type.isAnnotationPresent(Entity.class) ? type : entityOf(type.getSuperclass());
    }

    /** Reports the entities, which would be published with all their properties, and without their lazy associations. */
    public List<String> entities(Class<?> eventClass, Collection<Class<?>> written) {
        List<String> problems = new ArrayList<>();
        for (Class<?> part : written) {
            Class<?> entity = entityOf(part);
            if (entity != null && part != eventClass && !accepted.contains(entity)) {
                problems.add("The event class " + eventClass.getName() + " holds the JPA entity " + entity.getName()
                        + ", so all its properties would be published, and its lazy associations could be lost. Use a"
                        + " record with only the fields that consumers need, or mark the property @JsonbTransient."
                        + AcceptedClasses.ifMeant(entity));
            }
        }
        return problems;
    }

    /** Reports Jackson's annotations, and the formats that depend on the JVM's locale, in classes that JSON-B writes. */
    public List<String> withJsonb(Set<Class<?>> written) {
        List<String> problems = new ArrayList<>();
        for (Class<?> part : written) {
            problems.addAll(LocaleFormats.ofNumbers(part));
            // ClassChecks reports a class that has problems, and a subclass shows what it inherits.
            if (accepted.contains(part)
                    || (!part.isEnum() && Modifier.isAbstract(part.getModifiers()))
                    || !new Shape(part).problems.isEmpty()) {
                continue;
            }
            List<String> ignored = JacksonAnnotations.ignoredIn(part, Direction.WRITING);
            if (!ignored.isEmpty()) {
                problems.add("JSON-B writes " + part.getName() + " and ignores Jackson's " + String.join(", ", ignored)
                        + ". " + ConsumedClassCheck.fixFor(part) + " Both may change the payload, so prepare its"
                        + " consumers first." + AcceptedClasses.ifMeant(part));
            }
        }
        return problems;
    }
}
