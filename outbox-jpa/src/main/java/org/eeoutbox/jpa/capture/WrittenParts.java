package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ContextNotActiveException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.jpa.payload.FiredClassCheck;
import org.eeoutbox.jpa.payload.PayloadInspector;
import org.eeoutbox.spi.PayloadSerializer;
import org.jspecify.annotations.NullMarked;

/** Applies the {@link FiredClassCheck} to what one of the outbox's own serializers writes. Thread-safe. */
@NullMarked
final class WrittenParts {
    private final PayloadSerializer serializer;
    private final PayloadInspector inspector;
    private final FiredClassCheck check;
    private final Set<Class<?>> passed = ConcurrentHashMap.newKeySet();

    WrittenParts(PayloadSerializer serializer, PayloadInspector inspector, Config config) {
        this.serializer = serializer;
        this.inspector = inspector;
        this.check = new FiredClassCheck(config);
    }

    /** Checks a class and its declared parts. */
    void checkClass(Class<?> eventClass) {
        if (passed.contains(eventClass) || !(serializer instanceof InspectedSerializer inspected)) {
            return;
        }
        Set<Class<?>> written;
        try {
            written = inspected.writtenClasses(eventClass);
        } catch (ContextNotActiveException e) {
            // A mapper with a narrower scope than the application's cannot be asked yet.
            return;
        }
        List<String> problems = new ArrayList<>(check.entities(eventClass, written));
        if (serializer instanceof JsonbPayloadSerializer jsonb) {
            problems.addAll(check.withJsonb(written));
            problems.addAll(jsonb.localeProblems(eventClass));
        }
        inspector.report(problems, OutboxConfigurationException::new);
        passed.add(eventClass);
    }

    /** Checks an event for an entity that its declared types do not show, given the classes that its values may have. */
    void checkValues(Object event, Set<Class<?>> classes) {
        if (serializer instanceof InspectedSerializer inspected
                && !check.entities(event.getClass(), classes).isEmpty()) {
            inspector.report(
                    check.entities(event.getClass(), inspected.writtenClassesOf(event)), OutboxPayloadException::new);
        }
    }
}
