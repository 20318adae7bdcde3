package org.eeoutbox.testing.internal;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.InjectionTarget;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import jakarta.inject.Inject;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jboss.weld.injection.producer.BasicInjectionTarget;
import org.jboss.weld.injection.producer.Instantiator;
import org.jboss.weld.interceptor.util.proxy.TargetInstanceProxy;

/**
 * Gives session beans instances of their own class, as an EJB container does. Weld would intercept them in a generated
 * subclass, which breaks code that inspects {@code getClass()}, such as a generic DAO.
 */
class SessionBeanViews implements Extension {
    private static final int FIRST = -1;
    private static final int LAST = 1_000_000;

    private final List<Runnable> replacements = new CopyOnWriteArrayList<>();

    /** Runs before other extensions wrap Weld's injection target, and before Weld chooses the subclass. */
    <T> void collect(@Observes @Priority(FIRST) ProcessInjectionTarget<T> event) {
        if (SessionBeans.isSessionBean(event.getAnnotatedType().getJavaClass())
                && event.getInjectionTarget() instanceof BasicInjectionTarget<T> target
                && target.getBean() != null
                && event.getAnnotatedType().getMethods().stream().noneMatch(SessionBeanViews::bypassesView)) {
            Instantiator<T> plain = target.getInstantiator();
            replacements.add(() -> {
                // Weld applies decorators only through its subclass.
                if (target.hasInterceptors() && !target.hasDecorators()) {
                    target.setInstantiator(ViewInstantiator.of(target, plain));
                }
            });
        }
    }

    <T> void injectInstances(@Observes @Priority(LAST) ProcessInjectionTarget<T> event) {
        if (SessionBeans.isSessionBean(event.getAnnotatedType().getJavaClass())) {
            event.setInjectionTarget(new BehindView<>(
                    event.getInjectionTarget(), event.getAnnotatedType().getJavaClass()));
        }
    }

    void replace(@Observes @Priority(FIRST) AfterDeploymentValidation event) {
        replacements.forEach(Runnable::run);
    }

    /** A view cannot forward a private observer, producer or disposer, so such a bean keeps the subclass. */
    private static boolean bypassesView(AnnotatedMethod<?> method) {
        return Modifier.isPrivate(method.getJavaMember().getModifiers())
                && !method.isStatic()
                && !method.isAnnotationPresent(Inject.class)
                && (method.isAnnotationPresent(Produces.class)
                        || method.getParameters().stream()
                                .flatMap(parameter -> parameter.getAnnotations().stream())
                                .anyMatch(
                                        mark -> mark.annotationType().getName().startsWith("jakarta.enterprise.")));
    }

    /** Injects the instance, and not its view. */
    private record BehindView<T>(InjectionTarget<T> weld, Class<T> type) implements InjectionTarget<T> {
        @Override
        public void inject(T view, CreationalContext<T> context) {
            weld.inject(
                    view instanceof TargetInstanceProxy<?> proxy ? type.cast(proxy.weld_getTargetInstance()) : view,
                    context);
        }

        @Override
        public T produce(CreationalContext<T> context) {
            return weld.produce(context);
        }

        @Override
        public void postConstruct(T view) {
            weld.postConstruct(view);
        }

        @Override
        public void preDestroy(T view) {
            weld.preDestroy(view);
        }

        @Override
        public void dispose(T view) {
            weld.dispose(view);
        }

        @Override
        public Set<InjectionPoint> getInjectionPoints() {
            return weld.getInjectionPoints();
        }
    }
}
