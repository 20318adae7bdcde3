package org.eeoutbox.jpa.payload;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.payload.ExposedField;
import org.eeoutbox.jpa.payload.ClassChecks.Findings;

/** Finds the classes that an event consists of, and reports what JSON-B would get wrong about them. Thread-safe. */
public final class PayloadInspector {

    /** Whether a mapping problem refuses the event rather than logs a warning. */
    public static final String STRICT_KEY = Setting.PAYLOAD_STRICT.key();

    private static final System.Logger LOG = Log.named("org.eeoutbox.capture");

    private final boolean jsonb;
    private final boolean strict;
    private final Consumer<Collection<ExposedField>> exposedCheck;
    private final Map<Class<?>, Shape> shapes = new ConcurrentHashMap<>();

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** For the default serializer if {@code jsonb} is set, otherwise for one whose mapping is unknown. */
    public PayloadInspector(boolean jsonb, boolean strict) {
        this(jsonb, strict, fields -> {});
    }

    /** Creates one that also passes the hidden fields that are published to a check, which may throw. */
    public PayloadInspector(boolean jsonb, boolean strict, Consumer<Collection<ExposedField>> exposedCheck) {
        this.exposedCheck = exposedCheck;
        this.jsonb = jsonb;
        this.strict = strict;
    }

    /** What the declared types of an event class and its parts show. */
    Findings findings(Class<?> eventClass) {
        Findings findings = new Findings();
        if (!jsonb || Modifier.isAbstract(eventClass.getModifiers())) {
            return findings;
        }
        findings.omissions().addAll(shape(eventClass).problems);
        for (Parts.Part part : Parts.of(eventClass, Parts.Direction.BOTH)) {
            Class<?> raw = part.raw();
            // The other types that cannot be read have their own warning below.
            if (ReadProblems.hasVariableComponent(raw) || ReadProblems.isRestored(raw)) {
                ProviderLimits.problem(part).ifPresent(findings.warnings()::add);
            }
        }
        Parts.classesOf(eventClass).forEach((part, origin) -> {
            Shape shape = shape(part);
            if (!Modifier.isAbstract(part.getModifiers())) {
                findings.warnings().addAll(shape.warnings);
                findings.exposed().addAll(shape.exposed);
            }
            // A subclass may add the getters that an abstract class lacks.
            boolean incomplete =
                    !shape.problems.isEmpty() && (Shape.isLibrary(part) || !Modifier.isAbstract(part.getModifiers()));
            if (incomplete && part != eventClass) {
                findings.omissions().addAll(shape.problems);
            } else if (!incomplete && !shape.customised) {
                ReadProblems.of(part, origin).ifPresent(findings.warnings()::add);
            }
        });
        return findings;
    }

    /**
     * The run-time classes of all values that may reach the payload.
     *
     * @throws OutboxPayloadException for a cycle, a graph beyond the limits, or a mapping problem in strict mode
     */
    public Set<Class<?>> classesOf(Object event) {
        GraphWalk walk = walk(event);
        report(walk.problems, OutboxPayloadException::new);
        checkExposed(walk.exposed);
        warn(walk.readProblems);
        return walk.classes;
    }

    GraphWalk walk(Object event) {
        GraphWalk walk = new GraphWalk(event, this::shape);
        try {
            walk.run(jsonb);
        } catch (OutboxException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new OutboxPayloadException(
                    "A collection in an event of class " + event.getClass().getName()
                            + " cannot be read: see the cause.",
                    e);
        }
        return walk;
    }

    private Shape shape(Class<?> type) {
        return shapes.computeIfAbsent(type, Shape::new);
    }

    /** Throws in strict mode, and otherwise logs each problem once. */
    public void report(Collection<String> problems, Function<String, OutboxException> refusal) {
        if (strict && !problems.isEmpty()) {
            throw refusal.apply(String.join(" ", problems) + " Rejected because " + STRICT_KEY + " is true.");
        }
        warn(problems);
    }

    void checkExposed(Collection<ExposedField> fields) {
        exposedCheck.accept(fields);
    }

    /** Logs each problem once. */
    void warn(Collection<String> problems) {
        for (String problem : problems) {
            if (logged.add(problem)) {
                LOG.log(System.Logger.Level.WARNING, "OUTBOX-108 {0}", problem);
            }
        }
    }
}
