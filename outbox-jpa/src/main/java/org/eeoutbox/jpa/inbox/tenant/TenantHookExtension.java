package org.eeoutbox.jpa.inbox.tenant;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.AfterTypeDiscovery;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.transaction.UserTransaction;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.spi.Tenants;

/**
 * Enables the {@link TenantHookInterceptor}s only in an application that may implement {@link Tenants#afterBegin}, and warns of
 * the transactions that they cannot see. A container service; not for use by applications.
 */
public class TenantHookExtension implements Extension {

    /** The annotations of session beans. They are matched by name, since the test kit runs without the EJB API. */
    private static final Set<String> SESSION_BEANS =
            Set.of("jakarta.ejb.Stateless", "jakarta.ejb.Stateful", "jakarta.ejb.Singleton");

    private static final Pattern OF_SERVER = Pattern.compile(
            "(com\\.(arjuna|ibm\\.(tx|ws)|sun)|fish\\.payara|org\\.(glassfish|jboss|wildfly|eeoutbox\\.testing\\.internal))\\.");

    private final Set<String> beanManaged = new ConcurrentSkipListSet<>();
    private volatile boolean implemented;
    private volatile boolean produced;

    /** For the container. */
    public TenantHookExtension() {}

    static boolean isOfOutbox(Class<?> type) {
        return type.getName().startsWith("org.eeoutbox.jpa.") || type.getName().startsWith("org.eeoutbox.relay.");
    }

    void findHook(@Observes ProcessAnnotatedType<? extends Tenants> event) throws NoSuchMethodException {
        Class<?> type = event.getAnnotatedType().getJavaClass();
        if (isOfApplication(type) && type.getMethod("afterBegin", String.class).getDeclaringClass() != Tenants.class) {
            implemented = true;
        }
    }

    /**
     * Detects a producer of {@link Tenants}. The produced class is unknown at deployment, so it is assumed to implement
     * {@code afterBegin}.
     */
    void findProducer(@Observes @WithAnnotations(Produces.class) ProcessAnnotatedType<?> event) {
        AnnotatedType<?> type = event.getAnnotatedType();
        if (Stream.concat(type.getMethods().stream(), type.getFields().stream())
                .anyMatch(member -> member.isAnnotationPresent(Produces.class)
                        && member.getTypeClosure().contains(Tenants.class))) {
            produced = true;
        }
    }

    /**
     * Collects the beans that begin their own transactions, and binds session beans to the interceptor. Types are
     * discovered in any order, so it is not yet known whether the interceptor stays enabled.
     * The bound {@code T} excludes no type, and keeps Weld from logging WELD-000411.
     */
    <T> void findTransactions(@Observes ProcessAnnotatedType<? extends T> event) {
        AnnotatedType<?> type = event.getAnnotatedType();
        if (!isOfApplication(type.getJavaClass())) {
            return;
        }
        if (beginsTransactions(type)) {
            beanManaged.add(type.getJavaClass().getName());
        }
        if (type.getAnnotations().stream().map(TenantHookExtension::name).anyMatch(SESSION_BEANS::contains)) {
            event.configureAnnotatedType()
                    .filterMethods(method -> isBusiness(method.getJavaMember()))
                    .forEach(method -> method.add(new TenantHookInterceptor.EjbMethodLiteral()));
        }
    }

    void decide(@Observes AfterTypeDiscovery discovery) {
        if (!implemented && !produced) {
            TenantHookInterceptor.ALL.forEach(discovery.getInterceptors()::remove);
        }
        if (implemented && !beanManaged.isEmpty()) {
            Log.named("org.eeoutbox.inbox")
                    .log(
                            System.Logger.Level.WARNING,
                            "OUTBOX-172 Tenants.afterBegin is not called for transactions that are begun with"
                                    + " UserTransaction, as in " + beanManaged + ". If a consumer runs that code, call"
                                    + " the method yourself after begin(), or use @Transactional.");
        }
    }

    private static boolean isOfApplication(Class<?> type) {
        return !isOfOutbox(type)
                && !OF_SERVER.matcher(type.getName()).lookingAt()
                && !ApplicationLoader.isOfAnother(TenantHookExtension.class, type.getClassLoader());
    }

    private static boolean beginsTransactions(AnnotatedType<?> type) {
        return type.getFields().stream().anyMatch(field -> field.getBaseType().equals(UserTransaction.class))
                || Arrays.stream(type.getJavaClass().getAnnotations())
                        .anyMatch(each -> name(each).equals("jakarta.ejb.TransactionManagement")
                                && each.toString().contains("BEAN"));
    }

    private static boolean isBusiness(Method method) {
        int modifiers = method.getModifiers();
        return Modifier.isPublic(modifiers) && !Modifier.isStatic(modifiers) && !Modifier.isFinal(modifiers);
    }

    private static String name(Annotation annotation) {
        return annotation.annotationType().getName();
    }
}
