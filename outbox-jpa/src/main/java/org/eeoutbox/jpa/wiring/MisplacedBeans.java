package org.eeoutbox.jpa.wiring;

import jakarta.enterprise.inject.spi.Bean;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.HostLoaders;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.HeaderProvider;
import org.eeoutbox.spi.PayloadDeserializer;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.PayloadSerializer;
import org.eeoutbox.spi.PublishedArchive;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.spi.Upcaster;
import org.jspecify.annotations.NullMarked;

/** Recognises beans that cannot work in the module of an EAR where they are. */
@NullMarked
final class MisplacedBeans {
    /** The outbox looks these up, and would silently do without one that it cannot see. */
    private static final List<Class<?>> PLUG_INS = List.of(
            FailureClassifier.class,
            HeaderProvider.class,
            PayloadDeserializer.class,
            PayloadProtector.class,
            PayloadSerializer.class,
            PublishedArchive.class,
            Tenants.class,
            Upcaster.class);

    private static final Pattern WILDFLY_EJB_JAR = Pattern.compile("deployment\\..+\\.ear\\..+\\.jar");
    private static final String INCOMING = "org.eclipse.microprofile.reactive.messaging.Incoming";

    private MisplacedBeans() {}

    /** To be called once all types are discovered. */
    static Optional<String> problem(Bean<?> bean) {
        return HostLoaders.of(MisplacedBeans.class)
                .map(host -> hiddenPlugIn(bean, host))
                .orElseGet(() -> consumerOutsideTheWar(bean.getBeanClass()));
    }

    /** Checks the module of a bean or component, if an EJB jar hosts the outbox. */
    static Optional<String> problemOfModule(Class<?> member) {
        ClassLoader module = member.getClassLoader();
        return HostLoaders.of(MisplacedBeans.class).flatMap(host -> {
            if (ApplicationLoader.isOfAnother(Outboxed.class, module)) {
                return Optional.of(
                        "The module of " + member.getName() + " has its own copy of outbox-api, so the outbox"
                                + " would not recognise its events and consumers. In that WAR, give the EJB jar and outbox-api the"
                                + " scope 'provided', and exclude outbox-api from other dependencies.");
            }
            return Types.isVisible(Outboxed.class, module) ? WarConfiguration.problem(module, host) : Optional.empty();
        });
    }

    private static Optional<String> hiddenPlugIn(Bean<?> bean, ClassLoader host) {
        return PLUG_INS.stream()
                .filter(type -> bean.getTypes().contains(type) && !Types.isVisible(bean.getBeanClass(), host))
                .map(type -> "The " + type.getSimpleName() + " of "
                        + bean.getBeanClass().getName() + " would be ignored, because the EJB jar that hosts the"
                        + " outbox cannot see it. Move it into that jar.")
                .findFirst();
    }

    /** WildFly would fail later, with WELD-001334 for a bean of its Reactive Messaging. */
    private static Optional<String> consumerOutsideTheWar(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        if (loader == null
                || !WILDFLY_EJB_JAR.matcher(String.valueOf(loader.getName())).matches()
                || Types.isVisible(MisplacedBeans.class, loader)) {
            return Optional.empty();
        }
        return Arrays.stream(type.getMethods())
                .filter(MisplacedBeans::isConsumer)
                .map(method -> "The consumer " + type.getName() + "." + method.getName() + " is in an EJB jar and the"
                        + " outbox in a WAR, which WildFly cannot connect. Move the consumer into the WAR, or the outbox"
                        + " out of it. " + ModuleExtension.EAR_SETUP)
                .findFirst();
    }

    private static boolean isConsumer(Method method) {
        return Arrays.stream(method.getAnnotations())
                        .anyMatch(each -> each.annotationType().getName().equals(INCOMING))
                && (method.isAnnotationPresent(Idempotent.class)
                        || Arrays.stream(method.getParameterTypes())
                                .anyMatch(type -> type.isAnnotationPresent(Outboxed.class)));
    }
}
