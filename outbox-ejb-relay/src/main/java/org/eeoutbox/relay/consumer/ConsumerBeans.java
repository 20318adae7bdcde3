package org.eeoutbox.relay.consumer;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.consumer.Dispatched;
import org.eeoutbox.internal.consumer.ReadChecks;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.PayloadBeans;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.spi.PayloadDeserializer;
import org.eeoutbox.spi.PayloadSerializer;

/** Matches the planned consumer methods with the enabled beans, as CDI reports those. Thread-safe. */
public final class ConsumerBeans {

    private final List<ConsumerPlan> plans;
    private final Config config;
    private final Map<String, List<ConsumerBean>> byChannel = new HashMap<>();
    private final InterfaceConsumers onInterfaces = new InterfaceConsumers();

    public ConsumerBeans(List<ConsumerPlan> plans, Config config) {
        this.config = config;
        this.plans = plans;
    }

    /** Registers the consumer methods of an enabled bean. Throws if one of them cannot be called. */
    public synchronized void add(Bean<?> bean, AnnotatedType<?> type, boolean ejb) {
        onInterfaces.add(type.getJavaClass());
        for (ConsumerPlan plan : plans) {
            plan.methods().forEach((method, selector) -> {
                if (method.beanClass() == type.getJavaClass()) {
                    if (type.getMethods().stream().noneMatch(each -> each.isAnnotationPresent(Dispatched.class))) {
                        throw method.problem(
                                "cannot be taken over from Reactive Messaging. Typed consumers need a server whose CDI is Weld");
                    }
                    add(ConsumerBean.of(method, selector, bean, type, ejb), of(plan.channel()));
                }
            });
        }
    }

    private List<ConsumerBean> of(String channel) {
        return byChannel.computeIfAbsent(channel, name -> new ArrayList<>());
    }

    private static void add(ConsumerBean added, List<ConsumerBean> others) {
        Optional<String> name = added.consumer().idempotentName();
        for (ConsumerBean other : others) {
            if (name.isPresent()
                    && name.equals(other.consumer().idempotentName())
                    && added.selector().overlaps(other.selector())) {
                throw added.consumer()
                        .problem(
                                "takes the same events as " + other.consumer().name() + ", and both are @Idempotent(\""
                                        + name.get()
                                        + "\"), so one would never be called. Give them different names; a bean that inherits the method has to override it for that");
            }
        }
        others.add(added);
        others.sort(Comparator.comparing(each -> each.consumer().name()));
    }

    /**
     * Throws if a channel has no enabled consumer bean, since its events would be acked without being consumed. To be
     * called once all beans are known.
     */
    public synchronized void requireOnePerChannel() {
        for (ConsumerPlan plan : plans) {
            if (of(plan.channel()).isEmpty()) {
                throw plan.methods()
                        .keySet()
                        .iterator()
                        .next()
                        .problem(
                                "belongs to no enabled bean. Make its class @ApplicationScoped or an EJB, or remove @Incoming");
            }
            onInterfaces.requireConsumed(plan.channel());
        }
    }

    /** The names of a channel's consumers. */
    public Set<String> names(String channel) {
        return byName(channel).keySet();
    }

    /** A channel's methods by the name of their consumer, in the order in which they are called. */
    private synchronized Map<String, List<ConsumerBean>> byName(String channel) {
        return of(channel).stream()
                .collect(Collectors.groupingBy(
                        each -> each.consumer().consumerName(), LinkedHashMap::new, Collectors.toList()));
    }

    /** Creates the consumers of the refined plans, and checks the classes that they take. */
    public ConsumerRegistry registry(List<ConsumerPlan> refined, ConsumerFacts facts, Instance<Object> beans) {
        ConsumerContext context = ConsumerContext.of(beans, config);
        boolean readsWithJsonb = beans.select(PayloadDeserializer.class).isUnsatisfied();
        var mapping = new ParameterChecks.Mapping(
                context.decoder().formats(),
                context.support(),
                beans.select(PayloadSerializer.class).isUnsatisfied(),
                readsWithJsonb ? null : context.decoder().deserializer());
        ParameterChecks checks = checkClasses(refined, facts, mapping);
        requireVersions(refined, context.decoder());
        return new ConsumerRegistry(
                refined, this::byName, new Declarations(refined, facts, config), context, checks, config);
    }

    /** A class that was written for the upcaster's result would get the old values, such as cents for euros. */
    private void requireVersions(List<ConsumerPlan> refined, PayloadDecoder decoder) {
        Problems problems = new Problems();
        for (ConsumerBean method : refined.stream()
                .flatMap(plan -> byName(plan.channel()).values().stream())
                .flatMap(List::stream)
                .toList()) {
            for (EventSelector.Choice choice : method.selector().choices()) {
                if (decoder.hasUpcaster(choice.type()) && choice.lacksVersion(config)) {
                    String problem = "takes " + choice.javaType().getTypeName() + ", whose @ConsumedEvent names no"
                            + " version, so the Upcaster of '" + choice.type() + "' would never be called for it. Set"
                            + " the version that the class reads: version = 2 or later, or 1 for unconverted events";
                    problems.add(method.consumer().problem(problem));
                }
            }
        }
        problems.throwIfAny();
    }

    /** Checks the classes as {@link #registry} will, unless that needs a bean of the application. */
    public void previewClasses(List<ConsumerPlan> planned, ConsumerFacts facts, PayloadBeans beans, ReadChecks jsonb) {
        if (planned.isEmpty() || beans.areCustom()) {
            return;
        }
        PayloadSerializer jackson = beans.jackson().orElse(null);
        PayloadFormats formats = PayloadFormats.load(ApplicationLoader.of(ConsumerBeans.class));
        checkClasses(planned, facts, new ParameterChecks.Mapping(formats, jsonb, jackson == null, jackson));
    }

    private ParameterChecks checkClasses(
            List<ConsumerPlan> planned, ConsumerFacts facts, ParameterChecks.Mapping mapping) {
        ParameterChecks checks =
                new ParameterChecks(mapping, IncomingReader.load(facts, config, Set.of(), false), config);
        for (ConsumerPlan plan : planned) {
            byName(plan.channel()).values().forEach(methods -> methods.forEach(each -> checks.check(plan, each)));
        }
        checks.report();
        return checks;
    }
}
