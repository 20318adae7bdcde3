package org.eeoutbox.tests.shapes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** One way to declare an idempotent consumer of {@link Note}, and its source code. Its name is that of its bean class. */
@NullMarked
record Shape(Kind kind, Origin origin, Parameter parameter, Overriding overriding, Mark mark, Access access) {

    enum Kind {
        BEAN("@ApplicationScoped"),
        BEAN_HANDLER("@ApplicationScoped"),
        DEPENDENT("@Dependent"),
        STATELESS("@Stateless @LocalBean"),
        /** Its only view is an interface. */
        STATELESS_HANDLER("@Stateless"),
        SINGLETON("@Singleton @LocalBean");

        private final String annotations;

        Kind(String annotations) {
            this.annotations = annotations;
        }
    }

    /** The type that declares the {@code @Incoming} method. */
    enum Origin {
        OWN(""),
        BASE("public abstract class"),
        HIDDEN("class"),
        HIDDEN_ABSTRACT("abstract class"),
        DEFAULT("public interface");

        private final String declaration;

        Origin(String declaration) {
            this.declaration = declaration;
        }
    }

    enum Parameter {
        PLAIN(""),
        GENERIC("<T>"),
        BOUNDED("<T extends java.io.Serializable>");

        private final String variable;

        Parameter(String variable) {
            this.variable = variable;
        }
    }

    /** Which annotations the bean's override has. Each calls {@code super}. */
    enum Overriding {
        NONE,
        BARE,
        INCOMING,
        IDEMPOTENT,
        BOTH
    }

    /** Where {@code @Idempotent} stands. */
    enum Mark {
        METHOD,
        DECLARING_TYPE,
        BEAN_CLASS
    }

    enum Access {
        PUBLIC("public"),
        PROTECTED("protected"),
        PACKAGE("");

        private final String modifier;

        Access(String modifier) {
            this.modifier = modifier;
        }
    }

    private static final String HEADER = """
            package shapes;

            import jakarta.ejb.*;
            import jakarta.enterprise.context.*;
            import org.eclipse.microprofile.reactive.messaging.Incoming;
            import org.eeoutbox.Idempotent;
            import org.eeoutbox.tests.shapes.*;

            """;

    /** Every combination that Java and EJB allow, as long as it has at most one of the rarer traits. */
    static List<Shape> table() {
        List<Shape> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (Origin origin : Origin.values()) {
                for (Parameter parameter : Parameter.values()) {
                    for (Overriding overriding : Overriding.values()) {
                        for (Mark mark : Mark.values()) {
                            for (Access access : Access.values()) {
                                all.add(new Shape(kind, origin, parameter, overriding, mark, access));
                            }
                        }
                    }
                }
            }
        }
        return all.stream()
                .filter(shape -> shape.isLegal() && shape.rareTraits() <= 1)
                .toList();
    }

    private boolean isLegal() {
        if (origin == Origin.OWN
                && (parameter != Parameter.PLAIN || overriding != Overriding.NONE || mark == Mark.DECLARING_TYPE)) {
            return false;
        }
        return access == Access.PUBLIC || (origin != Origin.DEFAULT && (kind == Kind.BEAN || kind == Kind.DEPENDENT));
    }

    private long rareTraits() {
        return List.of(
                        kind == Kind.DEPENDENT || kind == Kind.SINGLETON,
                        parameter == Parameter.BOUNDED,
                        overriding != Overriding.NONE && overriding != Overriding.BARE,
                        mark != Mark.METHOD,
                        access != Access.PUBLIC)
                .stream()
                .filter(trait -> trait)
                .count();
    }

    /** The outbox refuses an EJB's inherited method if the server would not intercept it. */
    boolean isRefused(boolean interceptsDefaults, boolean interceptsBridges) {
        boolean noInterface = kind == Kind.STATELESS || kind == Kind.SINGLETON;
        return overriding == Overriding.NONE
                && switch (origin) {
                    case DEFAULT -> noInterface || (kind == Kind.STATELESS_HANDLER && !interceptsDefaults);
                    case HIDDEN, HIDDEN_ABSTRACT -> noInterface && !interceptsBridges;
                    case OWN, BASE -> false;
                };
    }

    String name() {
        return "%s__%s__%s__%s__%s__%s"
                .formatted(kind, origin, parameter, overriding, mark, access)
                .toLowerCase(Locale.ROOT);
    }

    /** The source code of each class, by its simple name. */
    Map<String, String> sources() {
        Map<String, String> sources = new LinkedHashMap<>();
        if (origin != Origin.OWN) {
            sources.put(base(), HEADER + baseSource());
        }
        sources.put(name(), HEADER + beanSource());
        return sources;
    }

    private String base() {
        return name() + "__base";
    }

    private String parameterType() {
        return parameter == Parameter.PLAIN ? "Note" : "T";
    }

    private boolean isHandler() {
        return kind == Kind.BEAN_HANDLER || kind == Kind.STATELESS_HANDLER;
    }

    private String baseSource() {
        String parent = origin == Origin.DEFAULT && isHandler() ? "extends Handler<" + parameterType() + ">" : "";
        return "%s %s %s%s %s { %s }"
                .formatted(
                        idempotentIf(mark == Mark.DECLARING_TYPE),
                        origin.declaration,
                        base(),
                        parameter.variable,
                        parent,
                        consumer());
    }

    private String beanSource() {
        String base = base() + (parameter == Parameter.PLAIN ? "" : "<Note>");
        String handler = isHandler() ? " implements Handler<Note>" : "";
        String parents =
                switch (origin) {
                    case OWN -> handler;
                    case DEFAULT -> "implements " + base;
                    default -> "extends " + base + handler;
                };
        return "%s %s public class %s %s { %s }"
                .formatted(
                        idempotentIf(mark == Mark.BEAN_CLASS),
                        kind.annotations,
                        name(),
                        parents,
                        origin == Origin.OWN ? consumer() : override());
    }

    private String consumer() {
        boolean hasFields = origin != Origin.DEFAULT;
        return "%s @Incoming(\"shapes\") %s %s %s void on(%s event) { %s ShapeEffects.add(\"%s\", event); }"
                .formatted(
                        hasFields
                                ? "@jakarta.persistence.PersistenceContext jakarta.persistence.EntityManager em;"
                                : "",
                        idempotentIf(mark == Mark.METHOD),
                        access.modifier,
                        hasFields ? "" : "default",
                        parameterType(),
                        hasFields ? "em.flush();" : "",
                        name());
    }

    private String override() {
        if (overriding == Overriding.NONE) {
            return "";
        }
        return "@Override %s %s %s void on(Note event) { %ssuper.on(event); }"
                .formatted(
                        overriding == Overriding.INCOMING || overriding == Overriding.BOTH
                                ? "@Incoming(\"shapes\")"
                                : "",
                        idempotentIf(overriding == Overriding.IDEMPOTENT || overriding == Overriding.BOTH),
                        access.modifier,
                        origin == Origin.DEFAULT ? base() + "." : "");
    }

    private String idempotentIf(boolean here) {
        return here ? "@Idempotent(\"" + name() + "\")" : "";
    }
}
