package org.eeoutbox.jpa.payload;

import jakarta.enterprise.context.ContextNotActiveException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.payload.ExposedField;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.spi.PayloadSerializer;

/**
 * Checks each event class by its declared types at deployment, and by its first payload. Thread-safe.
 *
 * <p>Reading the first payload back calls the class's getters, constructors, setters and adapters once more. A
 * difference is logged, and the event is still published. A class that is generic or contains an entity is not read
 * back.
 */
public final class ClassChecks {

    private static final System.Logger LOG = Log.named("org.eeoutbox.capture");

    private final PayloadSerializer serializer;
    private final PayloadInspector inspector;
    private final Set<Class<?>> fired = ConcurrentHashMap.newKeySet();

    /** The inspector is the one for that serializer. */
    public ClassChecks(PayloadSerializer serializer, PayloadInspector inspector) {
        this.serializer = serializer;
        this.inspector = inspector;
    }

    /**
     * Checks a class and, if it is sealed, its subclasses.
     *
     * @throws OutboxConfigurationException in strict mode, if a payload would be incomplete
     */
    public void deployed(Class<?> eventClass) {
        Problems problems = new Problems();
        problems.attempt(() -> report(findings(eventClass), OutboxConfigurationException::new));
        if (eventClass.isSealed() && !eventClass.isEnum()) {
            List.of(eventClass.getPermittedSubclasses()).forEach(each -> problems.attempt(() -> deployed(each)));
        }
        problems.throwIfAny();
    }

    /**
     * Checks the first event of its class, which the deployment may not have known. Call it after the event's payload
     * has been written, since it serializes the event again.
     *
     * @throws OutboxPayloadException in strict mode, for every event of a class whose payloads are incomplete
     */
    public void fired(Object event) {
        Class<?> type = event.getClass();
        if (fired.contains(type) || !(serializer instanceof InspectedSerializer inspected)) {
            return;
        }
        Findings findings = new Findings();
        try {
            findings = firstFindings(event, inspected);
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            // The event has its payload, so a check that cannot run must not fail it. A message may quote a value.
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Could not check the event class {0}: {1}",
                    type.getName(),
                    e.getClass().getName());
        }
        report(findings, OutboxPayloadException::new);
        fired.add(type);
    }

    /**
     * Checks any event whose values have these classes. Only one with a comparator is read back.
     *
     * @throws OutboxPayloadException in strict mode, if a consumer would get a sorted set or map in another order
     */
    public void checkOrder(Object event, Set<Class<?>> classes) {
        if (serializer instanceof InspectedSerializer inspected
                && classes.stream()
                        .anyMatch(each ->
                                SortedSet.class.isAssignableFrom(each) || SortedMap.class.isAssignableFrom(each))
                && classes.stream().noneMatch(FiredClassCheck::isEntity)
                && inspector.walk(event).hasComparator) {
            inspector.report(ReadBack.lostOrders(event, inspected), OutboxPayloadException::new);
        }
    }

    private Findings firstFindings(Object event, InspectedSerializer inspected) {
        Class<?> type = event.getClass();
        if (type.isAnonymousClass() || type.isSynthetic()) {
            // No consumer can name it.
            return new Findings(inspected.omissions(type), List.of(), inspected.exposedFields(type));
        }
        Findings declared = findings(type);
        // Only a consumer knows the type arguments. Reading or comparing an entity could use the caller's transaction.
        if (!declared.isEmpty() || type.getTypeParameters().length > 0) {
            return declared;
        }
        GraphWalk walk = inspector.walk(event);
        boolean reported = !walk.problems.isEmpty() || !walk.readProblems.isEmpty();
        return reported || walk.classes.stream().anyMatch(FiredClassCheck::isEntity)
                ? declared
                : new Findings(List.of(), ReadBack.problems(event, inspected, walk.classes), List.of());
    }

    private Findings findings(Class<?> eventClass) {
        Findings findings = inspector.findings(eventClass);
        try {
            findings.warnings().addAll(serializer.warnings(eventClass));
            if (serializer instanceof InspectedSerializer inspected) {
                findings.omissions().addAll(inspected.omissions(eventClass));
                findings.exposed().addAll(inspected.exposedFields(eventClass));
            }
        } catch (ContextNotActiveException e) {
            // A serializer with a narrower scope than the application's cannot be asked yet.
        }
        return findings;
    }

    private void report(Findings findings, Function<String, OutboxException> refusal) {
        inspector.report(findings.omissions(), refusal);
        inspector.checkExposed(findings.exposed());
        inspector.warn(findings.warnings());
    }

    /**
     * Messages about one event class.
     *
     * @param omissions what makes its payloads wrong, which strict mode rejects
     * @param warnings what only typed consumers cannot read
     * @param exposed the hidden fields that are published, each of which also has a warning
     */
    record Findings(List<String> omissions, List<String> warnings, List<ExposedField> exposed) {

        Findings() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }

        boolean isEmpty() {
            return omissions.isEmpty() && warnings.isEmpty();
        }
    }
}
