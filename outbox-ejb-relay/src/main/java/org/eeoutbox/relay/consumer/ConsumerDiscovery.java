package org.eeoutbox.relay.consumer;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessSessionBean;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.Dispatched;
import org.eeoutbox.internal.consumer.TransactionWatched;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.Channels;
import org.eeoutbox.spi.EventClasses;

/** Collects an application's {@code @Incoming} methods and event classes during CDI's discovery. Thread-safe. */
public final class ConsumerDiscovery {

    /** With one of these, a connector may already deliver the application's own classes. */
    private static final Pattern MESSAGE_HOOK = Pattern.compile(
            "io\\.smallrye\\.reactive\\.messaging\\.(MessageConverter|IncomingInterceptor|\\w+Decorator)");

    private static final Pattern OF_SERVER =
            Pattern.compile("(io\\.(smallrye|openliberty)|com\\.ibm\\.ws|org\\.wildfly|fish\\.payara)\\.");
    private static final String CONFIGURATION_MAP = "java.util.Map<java.lang.String, java.lang.Object>";

    private final Map<String, List<ConsumerMethod>> methods = new TreeMap<>();
    private final Map<ConsumerMethod, EventSelector> takenOver = new HashMap<>();
    private final Map<String, List<ConsumerBean>> consumers = new TreeMap<>();
    private final Set<Class<?>> eventClasses = new HashSet<>();
    private final Set<Class<?>> fired = new HashSet<>();
    private final Set<Class<?>> firedAs = new HashSet<>();
    private final Set<Class<?>> firedByOtherWars = new HashSet<>();
    private boolean otherWarConsumes;
    private boolean customized;
    private boolean assigned;

    /** Notes one discovered type. */
    public synchronized void type(ProcessAnnotatedType<?> event) {
        AnnotatedType<?> type = event.getAnnotatedType();
        Class<?> javaClass = type.getJavaClass();
        Set<Class<?>> shown = EventClasses.shownBy(type);
        eventClasses.addAll(shown);
        shown.stream().filter(each -> each != javaClass).forEach(fired::add);
        if (!OF_SERVER.matcher(javaClass.getName()).lookingAt()) {
            customized |= mayConvertPayloads(type);
            EventClasses.firedBy(type).stream()
                    .filter(each -> each != Object.class)
                    .forEach(each -> (isOfAnotherWar(javaClass) ? firedByOtherWars : firedAs).add(each));
        }
        if (Modifier.isAbstract(javaClass.getModifiers())
                || type.getMethods().stream()
                        .allMatch(method -> incoming(method).isEmpty())) {
            return;
        }
        if (isOfAnotherWar(javaClass)) {
            otherWarConsumes = true;
            return;
        }
        for (var method : event.configureAnnotatedType().methods()) {
            incoming(method.getAnnotated()).map(IncomingSwitch::new).ifPresent(incoming -> {
                ConsumerMethod consumer =
                        new ConsumerMethod(javaClass, method.getAnnotated().getJavaMember(), incoming);
                if (consumer.unsupported().isEmpty()) {
                    method.remove(ConsumerSignature::isIncoming).add(incoming.annotation());
                    if (consumer.isInterceptable()) {
                        method.add(new TransactionWatched.Literal());
                    }
                }
                incoming.channels()
                        .forEach(channel -> methods.computeIfAbsent(channel, name -> new ArrayList<>())
                                .add(consumer));
            });
        }
    }

    private static boolean isOfAnotherWar(Class<?> type) {
        return ApplicationLoader.isOfAnother(ConsumerDiscovery.class, type.getClassLoader());
    }

    private static Optional<Annotation> incoming(AnnotatedMethod<?> method) {
        return method.getAnnotations().stream()
                .filter(ConsumerSignature::isIncoming)
                .findFirst();
    }

    private static boolean mayConvertPayloads(AnnotatedType<?> type) {
        Stream<Annotated> producers = Stream.<Annotated>concat(type.getMethods().stream(), type.getFields().stream())
                .filter(member -> member.isAnnotationPresent(Produces.class));
        return Stream.concat(Stream.of(type), producers)
                .anyMatch(bean -> bean.getBaseType().getTypeName().equals(CONFIGURATION_MAP)
                        || EventClasses.hierarchy(ConsumerMethod.raw(bean.getBaseType())).stream()
                                .anyMatch(each ->
                                        MESSAGE_HOOK.matcher(each.getName()).matches()));
    }

    synchronized Set<String> channels() {
        return new TreeSet<>(methods.keySet());
    }

    /** Whether the channel has a method that only the dispatcher can call. */
    synchronized boolean isTyped(String channel, boolean rawPayloads) {
        return methodsOf(channel).stream()
                .anyMatch(
                        each -> each.needsDispatcher() || (rawPayloads && !customized && each.takesApplicationClass()));
    }

    /** The channels of event classes that the application injects no {@code Event} for, and reads from these channels. */
    synchronized Set<String> onlyConsumed(Set<String> incoming, Config config) {
        Set<String> found = new TreeSet<>(incoming);
        incoming.stream()
                .flatMap(channel -> methodsOf(channel).stream())
                .flatMap(method -> requireNonNull(takenOver.get(method)).choices().stream())
                .flatMap(choice -> EventClasses.hierarchy(ConsumerMethod.raw(choice.javaType())).stream())
                .filter(eventClasses::contains)
                .forEach(type -> found.add(Channels.of(type.getAnnotation(Outboxed.class), config)));
        fired.forEach(type -> found.remove(Channels.of(type.getAnnotation(Outboxed.class), config)));
        found.removeAll(Channels.configured(config));
        return found;
    }

    /** Hides the methods of these channels from Reactive Messaging. */
    synchronized void takeOver(Set<String> channels, Predicate<String> isLocal, Config config) {

        for (String channel : channels) {
            consumers.put(channel, new ArrayList<>());
            for (ConsumerMethod method : methodsOf(channel)) {
                Optional<String> unsupported = method.unsupported();
                if (unsupported.isPresent()) {
                    throw method.problem(unsupported.get() + ", or give it a channel of its own");
                }
                if (!channels.containsAll(method.incoming().channels())) {
                    throw method.problem("reads a channel of the outbox and another one. Write a method for each");
                }
                EventSelector selector = EventSelector.of(method, eventClasses, config);
                if (method.incoming().channels().stream().allMatch(isLocal)) {
                    RouteChecks.requireEvents(method, selector, eventClasses, config);
                }
                takenOver.put(method, selector);
                method.incoming().takeOver();
            }
        }
        assigned = true;
    }

    /** Notes an enabled bean; throws if one of its consumers cannot be called. */
    public synchronized void bean(ProcessManagedBean<?> event) {
        if (!assigned) {
            // The deployment has already failed. The inbox would add errors for consumers that seem to be a
            // connector's.
            methods.values().stream()
                    .flatMap(List::stream)
                    .forEach(each -> each.incoming().takeOver());
            assigned = true;
        }
        AnnotatedType<?> type = event.getAnnotatedBeanClass();
        takenOver.forEach((method, selector) -> {
            if (method.beanClass() == type.getJavaClass() && !method.method().isBridge() && !isOverridden(method)) {
                if (type.getMethods().stream().noneMatch(each -> each.isAnnotationPresent(Dispatched.class))) {
                    throw method.problem(
                            "cannot be taken over from Reactive Messaging. Typed consumers need a server whose CDI is Weld");
                }
                ConsumerBean consumer =
                        ConsumerBean.of(method, selector, event.getBean(), event instanceof ProcessSessionBean);
                method.incoming().channels().forEach(channel -> add(consumer, requireNonNull(consumers.get(channel))));
            }
        });
    }

    /** CDI lists a superclass's method beside the one that overrides it. */
    private boolean isOverridden(ConsumerMethod inherited) {
        Method method = inherited.method();
        return takenOver.keySet().stream()
                .filter(other -> other.beanClass() == inherited.beanClass())
                .map(ConsumerMethod::method)
                .anyMatch(other -> !other.getDeclaringClass().isAssignableFrom(method.getDeclaringClass())
                        && other.getName().equals(method.getName())
                        && Arrays.equals(other.getParameterTypes(), method.getParameterTypes()));
    }

    private static void add(ConsumerBean added, List<ConsumerBean> others) {
        Optional<String> name = added.consumer().idempotentName();
        for (ConsumerBean other : others) {
            if (name.isPresent()
                    && name.equals(other.consumer().idempotentName())
                    && added.selector().overlaps(other.selector())) {
                throw added.consumer()
                        .problem("takes the same events as " + other.consumer().name() + ", and both are @Idempotent(\""
                                + name.get() + "\"), so one would never be called. Give them different names");
            }
        }
        others.add(added);
        others.sort(Comparator.comparing(each -> each.consumer().name()));
    }

    /** Once all beans are known: throws if a channel's events would be acked although nothing has consumed them. */
    public synchronized void requireBeans() {
        consumers.forEach((channel, beans) -> {
            if (beans.isEmpty()) {
                throw methodsOf(channel)
                        .get(0)
                        .problem(
                                "belongs to no enabled bean. Make its class @ApplicationScoped or an EJB, or remove @Incoming");
            }
        });
    }

    /** The first {@code @Idempotent} name, which must not change anyway, or else the first class; then the channel. */
    synchronized String group(String channel) {
        List<ConsumerMethod> all = methodsOf(channel);
        return Stream.concat(
                                all.stream()
                                        .flatMap(each -> each.idempotentName().stream())
                                        .sorted(),
                                all.stream()
                                        .map(each -> each.beanClass().getName())
                                        .sorted())
                        .findFirst()
                        .orElseThrow()
                + "." + channel;
    }

    synchronized boolean isGroupOfClass(String channel) {
        return methodsOf(channel).stream()
                .allMatch(each -> each.idempotentName().isEmpty());
    }

    /** A channel's methods by the name of their consumer, in the order in which they are called. */
    synchronized Map<String, List<ConsumerBean>> consumers(String channel) {
        return consumers.getOrDefault(channel, List.of()).stream()
                .collect(Collectors.groupingBy(
                        each -> each.consumer().consumerName(), LinkedHashMap::new, Collectors.toList()));
    }

    /**
     * The marked classes that fit one of the application's injected {@code Event}s. The events of an EAR's other WARs count
     * only if those have no consumers, since they may otherwise deliver the events themselves.
     */
    synchronized List<EventKnowledge.Fired> firedClasses() {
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

    synchronized List<ConsumerMethod> methodsOf(String channel) {
        return methods.getOrDefault(channel, List.of());
    }
}
