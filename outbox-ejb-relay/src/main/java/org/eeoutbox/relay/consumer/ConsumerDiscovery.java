package org.eeoutbox.relay.consumer;

import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.reflect.Types;

/** Collects an application's {@code @Incoming} methods and event classes. Thread-safe. */
public final class ConsumerDiscovery {

    /**
     * Matches SmallRye's converters, interceptors and decorators. With such a bean, a connector may already deliver the
     * application's own classes.
     */
    private static final Pattern MESSAGE_HOOK = Pattern.compile(
            "io\\.smallrye\\.reactive\\.messaging\\.(MessageConverter|IncomingInterceptor|\\w+Decorator)");

    private static final Pattern OF_SERVER =
            Pattern.compile("(io\\.(smallrye|openliberty)|com\\.ibm\\.ws|org\\.wildfly|fish\\.payara)\\.");
    private static final String CONFIGURATION_MAP = "java.util.Map<java.lang.String, java.lang.Object>";

    private final List<ConsumerMethod> methods = new ArrayList<>();
    private final Set<Class<?>> eventClasses = new HashSet<>();
    private final Set<Class<?>> fired = new HashSet<>();
    private final Set<Class<?>> firedAs = new HashSet<>();
    private final Set<Class<?>> firedByOtherWars = new HashSet<>();
    private boolean otherWarConsumes;
    private boolean firesAnyClass;
    private boolean customized;

    /** Notes one discovered type, and returns its methods that the outbox could call. */
    public synchronized List<ConsumerMethod> add(AnnotatedType<?> type) {
        Class<?> javaClass = type.getJavaClass();
        Set<Class<?>> shown = EventClasses.shownBy(type);
        eventClasses.addAll(shown);
        shown.stream().filter(each -> each != javaClass).forEach(fired::add);
        if (!OF_SERVER.matcher(javaClass.getName()).lookingAt()) {
            customized |= mayConvertPayloads(type);
            Set<Class<?>> injected = EventClasses.firedBy(type);
            firesAnyClass |= injected.contains(Object.class);
            injected.stream()
                    .filter(each -> each != Object.class)
                    .forEach(each -> (isOfAnotherWar(javaClass) ? firedByOtherWars : firedAs).add(each));
        }
        List<ConsumerMethod> declared = new ArrayList<>();
        for (AnnotatedMethod<?> method : type.getMethods()) {
            incoming(method)
                    .map(ConsumerSignature::channels)
                    .ifPresent(
                            channels -> declared.add(new ConsumerMethod(javaClass, method.getJavaMember(), channels)));
        }
        if (Modifier.isAbstract(javaClass.getModifiers()) || declared.isEmpty()) {
            return List.of();
        }
        if (isOfAnotherWar(javaClass)) {
            otherWarConsumes = true;
            return List.of();
        }
        methods.addAll(declared);
        return declared.stream()
                .filter(each -> !each.yieldsToOneOf(declared) && each.isCallable())
                .toList();
    }

    /** Notes that the host's connectors can deliver the application's own classes. */
    public synchronized void notePayloadConversion() {
        customized = true;
    }

    private static boolean isOfAnotherWar(Class<?> type) {
        return ApplicationLoader.isOfAnother(ConsumerDiscovery.class, type.getClassLoader());
    }

    static Optional<Annotation> incoming(AnnotatedMethod<?> method) {
        return method.getAnnotations().stream()
                .filter(ConsumerSignature::isIncoming)
                .findFirst();
    }

    private static boolean mayConvertPayloads(AnnotatedType<?> type) {
        Stream<Annotated> producers = Stream.<Annotated>concat(type.getMethods().stream(), type.getFields().stream())
                .filter(member -> member.isAnnotationPresent(Produces.class));
        return Stream.concat(Stream.of(type), producers)
                .anyMatch(bean -> bean.getBaseType().getTypeName().equals(CONFIGURATION_MAP)
                        || EventClasses.hierarchy(Types.raw(bean.getBaseType())).stream()
                                .anyMatch(each ->
                                        MESSAGE_HOOK.matcher(each.getName()).matches()));
    }

    /** Returns a snapshot of the consumer methods and event classes that have been discovered so far. */
    public synchronized ConsumerFacts facts() {
        return new ConsumerFacts(
                List.copyOf(methods),
                Set.copyOf(eventClasses),
                Set.copyOf(fired),
                firedClasses(),
                firesAnyClass,
                customized);
    }

    /**
     * Returns the {@code @Outboxed} classes that match one of the application's injected {@code Event}s. The events of
     * an EAR's other WARs count only if those have no consumers, since they may otherwise deliver the events
     * themselves.
     */
    private List<EventKnowledge.Fired> firedClasses() {
        Set<Class<?>> injected = new HashSet<>(firedAs);
        if (!otherWarConsumes) {
            injected.addAll(firedByOtherWars);
        }
        return eventClasses.stream()
                .filter(type -> !otherWarConsumes || !isOfAnotherWar(type))
                .flatMap(type -> injected.stream()
                        .filter(each -> each.isAssignableFrom(type) || type.isAssignableFrom(each))
                        .map(each -> new EventKnowledge.Fired(type, each)))
                .toList();
    }
}
