package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.ProcessBeanAttributes;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.reflect.Types;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Learns during CDI's discovery whether the application has an implementation of Reactive Messaging, which of the
 * outbox's own connectors it contains, and how it is packaged. Thread-safe.
 */
@NullMarked
final class MessagingEnvironment {

    static final boolean HAS_API = hasApi();

    private static final String OWN_PREFIX = "outbox-";
    private static final String SMALLRYE = "io.smallrye.reactive.messaging.providers.";

    private final Map<Class<?>, String> ownConnectors = new HashMap<>();
    private final Map<String, Bean<?>> beans = new HashMap<>();
    private final Set<String> inOtherWars = new HashSet<>();
    private final Set<ClassLoader> loaders = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean implemented;
    private boolean shared;

    private static boolean hasApi() {
        return Types.find(
                        "org.eclipse.microprofile.reactive.messaging.Channel",
                        MessagingEnvironment.class.getClassLoader())
                .isPresent();
    }

    static boolean isOwn(String connector) {
        return connector.startsWith(OWN_PREFIX);
    }

    /** Needs the API of Reactive Messaging. */
    synchronized void add(AnnotatedType<?> type) {
        Class<?> javaClass = type.getJavaClass();
        ClassLoader loader = javaClass.getClassLoader();
        if (loader != null && loaders.add(loader)) {
            shared |= sharesOutbox(loader);
        }
        Connector connector = type.getAnnotation(Connector.class);
        if (connector != null && isOwn(connector.value())) {
            if (isOfAnotherWar(loader)) {
                inOtherWars.add(connector.value());
            } else {
                ownConnectors.put(javaClass, connector.value());
            }
        }
        implemented = implemented || (isOfImplementation(type) && !isOfAnotherWar(loader));
    }

    private static boolean isOfImplementation(AnnotatedType<?> type) {
        return type.getJavaClass().getName().startsWith(SMALLRYE)
                || type.getMethods().stream()
                        .anyMatch(method -> method.isAnnotationPresent(Produces.class)
                                && method.isAnnotationPresent(Channel.class));
    }

    private static boolean isOfAnotherWar(@Nullable ClassLoader loader) {
        return loader != null && ApplicationLoader.isOfAnother(MessagingEnvironment.class, loader);
    }

    /** Nothing outside a WAR sees its classes. */
    private static boolean sharesOutbox(ClassLoader loader) {
        Class<?> ours = MessagingEnvironment.class;
        return !loader.equals(ours.getClassLoader()) && Types.isVisible(ours, loader);
    }

    synchronized MessagingSupport support() {
        return MessagingSupport.of(HAS_API, implemented, shared, ownConnectors.values(), inOtherWars);
    }

    synchronized MessagingSupport ownConnectorsOnly(boolean besideMessaging) {
        Set<String> own = Set.copyOf(ownConnectors.values());
        return new MessagingSupport(true, besideMessaging, own, own, true, true);
    }

    /** Hides a direct connector from Reactive Messaging. It stays a bean, for its observers and its life cycle. */
    synchronized void detach(ProcessBeanAttributes<?> event) {
        if (implemented && event.getAnnotated() instanceof AnnotatedType<?> type) {
            String connector = ownConnectors.get(type.getJavaClass());
            if (connector != null && support().isDirect(connector)) {
                event.configureBeanAttributes()
                        .types(type.getJavaClass(), Object.class)
                        .qualifiers(Any.Literal.INSTANCE);
            }
        }
    }

    /** Collected during discovery: on Payara an extension's bean manager does not resolve the application's beans. */
    synchronized void add(Bean<?> bean) {
        String connector = ownConnectors.get(bean.getBeanClass());
        if (connector != null) {
            beans.put(connector, bean);
        }
    }

    synchronized Optional<Bean<?>> bean(String connector) {
        return Optional.ofNullable(beans.get(connector));
    }
}
