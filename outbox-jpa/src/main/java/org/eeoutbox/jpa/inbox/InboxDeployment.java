package org.eeoutbox.jpa.inbox;

import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.interceptor.Interceptor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer.Caller;
import org.eeoutbox.internal.consumer.SpecializedBeans;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.reflect.EventClasses;
import org.jspecify.annotations.NullMarked;

/**
 * An application's {@code @Idempotent} methods. A host adds the types and the beans, and then {@linkplain #check checks}. On a server
 * the host is {@link InboxExtension}. Not for use by applications.
 */
@NullMarked
@SuppressWarnings("NullAway.Init") // check() sets the config field.
public class InboxDeployment {

    private static final Pattern MESSAGE_HOOK = Pattern.compile(
            "io\\.smallrye\\.reactive\\.messaging\\.(MessageConverter|IncomingInterceptor|\\w+Decorator)");

    private final List<IdempotentMethod> methods = new ArrayList<>();
    private final Set<ConsumerSignature> signatures = new LinkedHashSet<>();
    private final Set<String> typedConsumers = new TreeSet<>();
    private final SpecializedBeans specialized = new SpecializedBeans();
    private Config config;
    private volatile boolean customized;

    /** Creates an empty deployment, to which the host adds types and beans. */
    public InboxDeployment() {}

    /**
     * Registers a type and returns its idempotent methods. The host must add the {@code @Idempotent} binding to each,
     * since CDI does not apply that of an overridden method.
     */
    public List<ConsumerSignature> addType(AnnotatedType<?> type) {
        Class<?> bean = type.getJavaClass();
        if (type.isAnnotationPresent(Interceptor.class)
                || Modifier.isAbstract(bean.getModifiers())
                || ApplicationLoader.isOfAnother(InboxDeployment.class, bean.getClassLoader())) {
            return List.of();
        }
        List<ConsumerSignature> found = idempotentMethods(type);
        signatures.addAll(found);
        return found;
    }

    private static List<ConsumerSignature> idempotentMethods(AnnotatedType<?> type) {
        Class<?> bean = type.getJavaClass();
        Stream<Method> ofInterfaces = EventClasses.hierarchy(bean).stream()
                .filter(Class::isInterface)
                .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                .filter(each -> each.isAnnotationPresent(Idempotent.class) && isBusiness(each));
        Stream<Method> listed = type.getMethods().stream()
                .filter(each -> isIdempotent(bean, each))
                .map(AnnotatedMethod::getJavaMember);
        Set<ConsumerSignature> all = Stream.concat(listed, ofInterfaces)
                .map(each -> ConsumerSignature.of(bean, each))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        List<ConsumerSignature> ofSupertypes = type.getMethods().stream()
                .map(AnnotatedMethod::getJavaMember)
                .filter(InboxDeployment::isCoveredByItsClass)
                .map(each -> ConsumerSignature.of(bean, each))
                .filter(each -> !all.contains(each) && IdempotentMethod.suitsTheInbox(each))
                .distinct()
                .toList();
        all.addAll(ofSupertypes);
        return all.stream()
                .filter(each -> !ofSupertypes.contains(each) || !isHelperBesideAnother(each, all))
                .toList();
    }

    /**
     * Whether a non-public method has the consumer name of another method that has no channel. Two consumers cannot
     * share a name in that way, so the non-public method is treated as a helper.
     */
    private static boolean isHelperBesideAnother(ConsumerSignature method, Set<ConsumerSignature> all) {
        return !Modifier.isPublic(method.method().getModifiers())
                && all.stream()
                        .anyMatch(other -> !other.equals(method)
                                && other.channels().isEmpty()
                                && other.idempotentName().equals(method.idempotentName()));
    }

    private static boolean isCoveredByItsClass(Method method) {
        return method.getDeclaringClass().isAnnotationPresent(Idempotent.class) && isBusiness(method);
    }

    /**
     * Whether {@code @Idempotent} applies to a method. On the bean's class, the annotation covers the declared business
     * methods and the inherited {@code @Incoming} methods.
     */
    private static boolean isIdempotent(Class<?> bean, AnnotatedMethod<?> annotated) {
        Method method = annotated.getJavaMember();
        return annotated.isAnnotationPresent(Idempotent.class)
                || (method.getDeclaringClass() == bean && isCoveredByItsClass(method))
                || (annotated.getAnnotations().stream().anyMatch(ConsumerSignature::isIncoming)
                        && ConsumerSignature.of(bean, method).idempotent().isPresent());
    }

    private static boolean isBusiness(Method method) {
        return !Modifier.isPrivate(method.getModifiers())
                && !Modifier.isStatic(method.getModifiers())
                && !method.isSynthetic();
    }

    /** Notes whether a bean replaces another, or can change messages on their way from a connector to a method. */
    public void addBean(Bean<?> bean) {
        specialized.add(bean.getBeanClass());
        if (bean.getTypes().stream()
                        .anyMatch(
                                type -> MESSAGE_HOOK.matcher(type.getTypeName()).matches())
                && !bean.getBeanClass().getName().startsWith("io.smallrye.")) {
            customized = true;
        }
    }

    /**
     * Validates the {@code @Idempotent} methods and their settings, and adds what is wrong to the problems.
     *
     * @param dispatched whether the outbox calls a method itself, as a typed consumer
     */
    public void check(Predicate<ConsumerSignature> dispatched, Problems problems) {
        config = ConfigProvider.getConfig(ApplicationLoader.of(InboxDeployment.class));
        signatures.removeIf(method -> specialized.contains(method.beanClass()));
        for (ConsumerSignature method : signatures) {
            if (dispatched.test(method)) {
                problems.attempt(() -> typedConsumers.add(IdempotentMethod.consumerOf(method)));
            } else {
                problems.attempt(() -> methods.add(IdempotentMethod.of(method)));
            }
        }
        problems.attempt(this::checkConsumers);
        for (IdempotentMethod method : methods) {
            for (String channel : method.channels()) {
                problems.attempt(() -> new EventIdCheck(channel, config)
                        .check(method, customized)
                        .forEach(InboxLog::warn));
            }
        }
        problems.attempt(() -> RetentionAdvice.of(config));
        for (String key : config.getPropertyNames()) {
            Optional<String> ordered = Setting.INBOX_ORDER.nameIn(key);
            String consumer = ordered.or(() -> Setting.INBOX_ABORTED_TRANSACTION.nameIn(key))
                    .orElse(null);
            if (consumer != null) {
                InboxSettings settings = new InboxSettings(config);
                problems.attempt(
                        ordered.isPresent() ? () -> settings.order(consumer) : () -> settings.onAbort(consumer));
                if (!consumers().contains(consumer)) {
                    InboxLog.warn("The key '" + key + "' names no consumer of an @Idempotent method (there are "
                            + consumers() + "); it has an effect only on calls of Inbox.process with that name.");
                }
            }
        }
    }

    /**
     * Rejects two methods with the same consumer name and channel, since each would skip the other's events as
     * duplicates.
     */
    private void checkConsumers() {
        Map<String, IdempotentMethod> owners = new HashMap<>();
        for (IdempotentMethod method : methods) {
            Set<String> channels = method.channels().isEmpty() ? Set.of("") : method.channels();
            for (String channel : channels) {
                IdempotentMethod owner = owners.put(method.consumer() + '\n' + channel, method);
                if (owner != null && !owner.isInheritedWith(method)) {
                    throw new OutboxConfigurationException(
                            "The methods " + name(owner) + " and " + name(method)
                                    + " are both @Idempotent(\"" + method.consumer()
                                    + "\"): only one of them would process each event. Give them different names; a bean that inherits the method has to override it for that.");
                }
            }
        }
    }

    private static String name(IdempotentMethod method) {
        return method.method().getDeclaringClass().getName()
                + '.'
                + method.method().getName();
    }

    /**
     * Returns the sorted consumer names of the application's {@code @Idempotent} methods. Computed in a method, since
     * an injected instance may be a proxy.
     */
    Collection<String> consumers() {
        Set<String> consumers = new TreeSet<>(typedConsumers);
        methods.forEach(method -> consumers.add(method.consumer()));
        return consumers;
    }

    /** Returns the names of the {@code @Idempotent} consumers that the outbox calls itself. */
    Set<String> typedConsumers() {
        return typedConsumers;
    }

    /** Returns who calls each of the other {@code @Idempotent} consumers. */
    Map<String, Caller> callers() {
        Map<String, Caller> callers = new HashMap<>();
        methods.forEach(method -> callers.putIfAbsent(method.consumer(), method.caller()));
        return callers;
    }

    /** Returns all {@code @Idempotent} methods, whether the outbox, a connector or the application calls them. */
    Set<ConsumerSignature> signatures() {
        return signatures;
    }

    /**
     * Returns the application's configuration as it was found at deployment. A connector's threads may be unable to
     * look it up.
     */
    Config config() {
        return config;
    }
}
