package org.eeoutbox.relay.consumer;

import java.lang.System.Logger.Level;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.ReadChecks;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.payload.InspectedSerializer;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.relay.consumer.EventSelector.Choice;
import org.jspecify.annotations.Nullable;

/** Checks at deployment that the classes which consumers take can be read. Not changed after {@link #report}. */
final class ParameterChecks {

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");

    private record Use(String channel, Type type) {}

    /**
     * How the application writes and reads payloads.
     *
     * @param deserializer what reads instead of JSON-B, if anything does
     */
    record Mapping(
            PayloadFormats formats,
            ReadChecks jsonb,
            boolean writesWithJsonb,
            @Nullable Object deserializer) {}

    private final Mapping mapping;
    private final IncomingReader connectors;
    private final Map<Use, List<String>> problems = new HashMap<>();
    private final Map<String, String> firstConsumerByProblem = new LinkedHashMap<>();
    private final Config config;

    ParameterChecks(Mapping mapping, IncomingReader connectors, Config config) {
        this.config = config;
        this.mapping = mapping;
        this.connectors = connectors;
    }

    void check(ConsumerPlan plan, ConsumerBean bean) {
        if (plan.incoming().isPresent()
                && plan.subscription().filter(this::deliversRawPayloads).isEmpty()) {
            return;
        }
        List<Choice> choices = bean.selector().choices();
        for (Choice choice : choices) {
            if (choices.stream().noneMatch(other -> replaces(other, choice))) {
                problems.computeIfAbsent(new Use(plan.channel(), choice.javaType()), use -> find(plan, use.type()))
                        .forEach(problem -> firstConsumerByProblem.putIfAbsent(
                                problem, bean.consumer().name() + " of channel '" + plan.channel() + "'"));
            }
        }
    }

    /** An unknown connector, such as the in-memory one, may deliver objects. */
    private boolean deliversRawPayloads(IncomingChannel incoming) {
        String connector = incoming.properties().value("connector").orElse("");
        return incoming.deserializer().isEmpty()
                && connectors
                        .deliversRawPayloads(incoming.name(), incoming.properties())
                        .orElse(connector.matches("smallrye-(amqp|rabbitmq)|outbox-(jms|rabbitmq)"));
    }

    /** Events of an abstract class are read as its subclasses, and those of an unreadable subclass as its open base class. */
    private static boolean replaces(Choice other, Choice choice) {
        Class<?> own = Types.raw(choice.javaType());
        Class<?> others = Types.raw(other.javaType());
        if (Modifier.isAbstract(own.getModifiers())) {
            return own != others;
        }
        return own != others
                && choice.subtype() != null
                && others.isAssignableFrom(own)
                && !others.isSealed()
                && !Modifier.isAbstract(others.getModifiers());
    }

    private List<String> find(ConsumerPlan plan, Type type) {
        try {
            if (mapping.formats().all().stream().anyMatch(format -> format.supports(Types.raw(type)))) {
                return List.of();
            }
            if (mapping.deserializer() != null) {
                // The rules of the application's own deserializer are unknown.
                return mapping.deserializer() instanceof InspectedSerializer inspected
                        ? inspected.readProblems(type)
                        : List.of();
            }
            boolean ownEvent = plan.source() != ConsumerPlan.Source.CONNECTOR
                    && EventClasses.hierarchy(Types.raw(type)).stream()
                            .anyMatch(each -> each.isAnnotationPresent(Outboxed.class));
            return mapping.jsonb().readProblems(type, ownEvent && mapping.writesWithJsonb(), config);
        } catch (RuntimeException | LinkageError e) {
            // For example, the class names an absent optional dependency, or the mapper needs a request.
            LOG.log(Level.DEBUG, "Could not check the class " + type.getTypeName(), e);
            return List.of();
        }
    }

    /** Logs each problem once, or throws in strict mode. */
    void report() {
        boolean strict =
                new ConfigReader(config).get(Setting.PAYLOAD_STRICT_CONSUMERS).flag();
        Problems refused = new Problems();
        firstConsumerByProblem.forEach((problem, consumer) -> {
            String message = "The consumer " + consumer + " may not get its events as they were sent. " + problem;
            if (strict) {
                refused.add(message + " To deploy with a warning instead, set " + Setting.PAYLOAD_STRICT_CONSUMERS.key()
                        + "=false.");
            } else {
                LOG.log(Level.WARNING, "OUTBOX-108 {0}", message);
            }
        });

        refused.throwIfAny();
    }

    List<String> problemsOf(String channel, Type type) {
        return problems.getOrDefault(new Use(channel, type), List.of());
    }
}
