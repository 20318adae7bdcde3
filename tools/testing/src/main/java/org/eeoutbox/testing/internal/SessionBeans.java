package org.eeoutbox.testing.internal;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ApplicationException;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Stateful;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Typed;
import jakarta.enterprise.inject.literal.InjectLiteral;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.configurator.AnnotatedTypeConfigurator;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.weld.proxy.WeldClientProxy;

/** Runs session beans as CDI beans with the same transaction attributes. */
class SessionBeans implements Extension {
    private final List<Class<?>> application;
    private final Set<Class<?>> injected;
    private final EjbNames names;
    private final TestBeans testBeans;
    private final List<Class<?>> eager = new ArrayList<>();

    SessionBeans(Deployment deployment, TestBeans testBeans) {
        this.testBeans = testBeans;
        this.application = deployment.classes();
        this.injected = deployment.injected();
        this.names = new EjbNames(application);
    }

    static boolean isSessionBean(Class<?> type) {
        return type.isAnnotationPresent(Stateless.class) || type.isAnnotationPresent(Singleton.class);
    }

    /** The bound {@code T} excludes no type, and keeps Weld from logging WELD-000411. */
    <T> void discover(@Observes ProcessAnnotatedType<? extends T> event) {
        convert(event);
    }

    private <T> void convert(ProcessAnnotatedType<T> event) {
        Class<T> type = event.getAnnotatedType().getJavaClass();
        if (event.getAnnotatedType().getFields().stream().anyMatch(SessionBeans::isReference)
                || event.getAnnotatedType().getMethods().stream().anyMatch(SessionBeans::isReference)) {
            injectReferences(event.configureAnnotatedType());
        }
        boolean stateful = type.isAnnotationPresent(Stateful.class) && injected.contains(type);
        if (!isSessionBean(type) && !stateful) {
            return;
        }
        AnnotatedTypeConfigurator<T> bean = event.configureAnnotatedType();
        if (!stateful) {
            bean.remove(Dependent.class::isInstance).add(ApplicationScoped.Literal.INSTANCE);
        }
        if (isContainerManaged(type)) {
            bean.filterMethods(method -> isBusinessMethod(method.getJavaMember())
                            && !method.isAnnotationPresent(Transactional.class))
                    .forEach(method -> method.add(new TransactionalLiteral(
                            attribute(method.getAnnotated().getJavaMember()), exceptions(true), exceptions(false))));
        }
        bean.filterMethods(method -> EjbCalls.appliesTo(method.getJavaMember()))
                .forEach(method -> method.add(new EjbCalls.Binding()));
        if (type.isAnnotationPresent(Startup.class)) {
            eager.add(type);
        }
    }

    /** Turns {@code @EJB} into {@code @Inject}. */
    static void injectReferences(AnnotatedTypeConfigurator<?> type) {
        type.filterFields(SessionBeans::isReference).forEach(field -> field.add(InjectLiteral.INSTANCE));
        type.filterMethods(SessionBeans::isReference).forEach(setter -> setter.add(InjectLiteral.INSTANCE));
    }

    /** Lets {@code beanName} choose among the EJBs of one interface, unless an alternative or a qualifier chooses already. */
    void selectByName(@Observes ProcessInjectionPoint<?, ?> event, BeanManager beans) {
        InjectionPoint point = event.getInjectionPoint();
        EJB reference = point.getMember() instanceof AnnotatedElement member ? member.getAnnotation(EJB.class) : null;
        if (reference == null
                || !(point.getType() instanceof Class<?> view)
                || testBeans.replacedClasses().contains(view)) {
            return;
        }
        List<Class<?>> candidates =
                application.stream().filter(view::isAssignableFrom).toList();
        boolean chosen = candidates.stream()
                .flatMap(type -> Arrays.stream(type.getAnnotations()))
                .anyMatch(mark -> mark instanceof Alternative
                        || mark instanceof Typed
                        || (beans.isQualifier(mark.annotationType()) && !(mark instanceof Named)));
        if (!chosen && candidates.stream().filter(SessionBeans::isSessionBean).count() > 1) {
            names.find(reference.beanName())
                    .ifPresent(named -> event.configureInjectionPoint().type(named));
        }
    }

    /** Creates the {@code @Startup} singletons. */
    void start(Instance<Object> beans, StartupCode startup) {
        eager.removeIf(testBeans::hasRemoved);
        for (Class<?> type : names.inStartOrder(eager)) {
            Runnable create =
                    ((WeldClientProxy) beans.select(type, Any.Literal.INSTANCE).get()).getMetadata()
                            ::getContextualInstance;
            if (isContainerManaged(type)
                    && Arrays.stream(type.getDeclaredMethods())
                            .noneMatch(method -> method.isAnnotationPresent(PostConstruct.class)
                                    && attribute(method) == Transactional.TxType.NOT_SUPPORTED)) {
                startup.run(type, () -> beans.select(Demarcation.class).get().run(create));
            } else {
                startup.run(type, create);
            }
        }
    }

    private static boolean isReference(Annotated member) {
        return member.isAnnotationPresent(EJB.class);
    }

    private static boolean isBusinessMethod(Method method) {
        return Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers());
    }

    /** Whether the method runs in its caller's transaction, if there is one. */
    static boolean joinsTransaction(Class<?> type, Method method) {
        return switch (attribute(method)) {
            case REQUIRED, MANDATORY, SUPPORTS -> isContainerManaged(type);
            case REQUIRES_NEW, NOT_SUPPORTED, NEVER -> false;
        };
    }

    static boolean isContainerManaged(Class<?> type) {
        TransactionManagement management = type.getAnnotation(TransactionManagement.class);
        return management == null || management.value() == TransactionManagementType.CONTAINER;
    }

    private static Transactional.TxType attribute(Method method) {
        return Optional.ofNullable(method.getAnnotation(TransactionAttribute.class))
                .or(() -> Optional.ofNullable(method.getDeclaringClass().getAnnotation(TransactionAttribute.class)))
                .map(attribute -> Transactional.TxType.valueOf(attribute.value().name()))
                .orElse(Transactional.TxType.REQUIRED);
    }

    /** Checked exceptions commit anyway; listing one would override a subclass that rolls back. */
    private Class<?>[] exceptions(boolean rollback) {
        return application.stream()
                .filter(type -> rollback || RuntimeException.class.isAssignableFrom(type))
                .filter(type -> Arrays.stream(type.getAnnotationsByType(ApplicationException.class))
                        .anyMatch(marked -> marked.rollback() == rollback))
                .toArray(Class<?>[]::new);
    }

    @SuppressWarnings("ImmutableAnnotationChecker") // The arrays never escape.
    private static final class TransactionalLiteral extends AnnotationLiteral<Transactional> implements Transactional {
        private static final long serialVersionUID = 1L;
        private final TxType value;
        private final Class<?>[] rollbackOn;
        private final Class<?>[] dontRollbackOn;

        TransactionalLiteral(TxType value, Class<?>[] rollbackOn, Class<?>[] dontRollbackOn) {
            this.value = value;
            this.rollbackOn = rollbackOn;
            this.dontRollbackOn = dontRollbackOn;
        }

        @Override
        public TxType value() {
            return value;
        }

        @Override
        public Class<?>[] rollbackOn() {
            return rollbackOn.clone();
        }

        @Override
        public Class<?>[] dontRollbackOn() {
            return dontRollbackOn.clone();
        }
    }
}
