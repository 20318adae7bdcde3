package org.eeoutbox.testing.internal;

import static java.util.Objects.requireNonNull;
import static org.jboss.weld.bean.proxy.CombinedInterceptorAndDecoratorStackMethodHandler.NULL_INSTANCE;

import jakarta.enterprise.context.spi.CreationalContext;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.consumer.Overrides;
import org.jboss.weld.annotated.slim.SlimAnnotatedType;
import org.jboss.weld.bean.proxy.BeanInstance;
import org.jboss.weld.bean.proxy.InterceptionDecorationContext;
import org.jboss.weld.bean.proxy.ProxyFactory;
import org.jboss.weld.contexts.CreationalContextImpl;
import org.jboss.weld.injection.producer.BasicInjectionTarget;
import org.jboss.weld.injection.producer.ConstructorInterceptionInstantiator;
import org.jboss.weld.injection.producer.ForwardingInstantiator;
import org.jboss.weld.injection.producer.Instantiator;
import org.jboss.weld.interceptor.proxy.InterceptionContext;
import org.jboss.weld.interceptor.proxy.InterceptorMethodHandler;
import org.jboss.weld.interceptor.proxy.LifecycleMixin;
import org.jboss.weld.interceptor.spi.model.InterceptionModel;
import org.jboss.weld.interceptor.util.proxy.TargetInstanceProxy;
import org.jboss.weld.manager.BeanManagerImpl;
import org.jboss.weld.util.reflection.Reflections;
import org.jspecify.annotations.Nullable;

/**
 * Creates a session bean from its own class, and returns its view: a proxy that runs the bean's interceptors and then calls
 * the instance. Calls on {@code this} are therefore not intercepted.
 */
final class ViewInstantiator<T> extends ForwardingInstantiator<T> {
    private final InterceptionModel model;
    private final SlimAnnotatedType<T> type;
    private final ProxyFactory<T> views;

    private ViewInstantiator(
            Instantiator<T> plain, InterceptionModel model, SlimAnnotatedType<T> type, ProxyFactory<T> views) {
        super(plain);
        this.model = model;
        this.type = type;
        this.views = views;
    }

    /** Keeps the interceptors that Weld has resolved for the target. */
    static <T> Instantiator<T> of(BasicInjectionTarget<T> target, Instantiator<T> plain) {
        SlimAnnotatedType<T> type = (SlimAnnotatedType<T>) target.getAnnotatedType();
        InterceptionModel model = requireNonNull(
                target.getBeanManager().getInterceptorModelRegistry().get(type));
        ProxyFactory<T> views =
                new ProxyFactory<>(
                        target.getBeanManager().getContextId(),
                        type.getJavaClass(),
                        type.getTypeClosure(),
                        target.getBean()) {
                    // No caller reaches a private method through the view, which may have no access to
                    // its parameters' classes.
                    @Override
                    protected boolean isMethodAccepted(Method method, Class<?> superclass) {
                        return !Modifier.isPrivate(method.getModifiers()) && super.isMethodAccepted(method, superclass);
                    }
                };
        views.addInterface(TargetInstanceProxy.class);
        views.addInterface(LifecycleMixin.class);
        Instantiator<T> instantiator = new ViewInstantiator<>(plain, model, type, views);
        return model.hasExternalConstructorInterceptors()
                ? new ConstructorInterceptionInstantiator<>(instantiator, model, type)
                : instantiator;
    }

    @Override
    public boolean hasInterceptorSupport() {
        return true;
    }

    @Override
    public T newInstance(CreationalContext<T> context, BeanManagerImpl manager) {
        // Interceptors of the constructor exist already, and the same instances intercept the methods.
        InterceptionContext interceptors =
                context instanceof CreationalContextImpl<T> weld ? weld.getAroundConstructInterceptionContext() : null;
        if (interceptors == null) {
            interceptors = InterceptionContext.forNonConstructorInterception(model, context, manager, type);
        }
        T instance = delegate().newInstance(context, manager);
        return views.create(new InterceptedInstance(instance, new InterceptorMethodHandler(interceptors)));
    }

    private static final class InterceptedInstance implements BeanInstance {
        private final Object instance;
        private final InterceptorMethodHandler interceptors;
        private final Map<Method, Method> implementations = new ConcurrentHashMap<>();

        InterceptedInstance(Object instance, InterceptorMethodHandler interceptors) {
            this.instance = instance;
            this.interceptors = interceptors;
        }

        @Override
        public Object getInstance() {
            return instance;
        }

        @Override
        public Class<?> getInstanceType() {
            return instance.getClass();
        }

        @Override
        public @Nullable Object invoke(Object target, Method called, Object... arguments) throws Throwable {
            // Weld's interceptor chains need an entry on its stack of calls, and this one belongs to no bean.
            InterceptionDecorationContext.Stack calls = InterceptionDecorationContext.startIfNotOnTop(NULL_INSTANCE);
            try {
                return intercept(target, called, arguments);
            } finally {
                if (calls != null) {
                    calls.end();
                }
            }
        }

        private @Nullable Object intercept(Object target, Method called, Object[] arguments) throws Throwable {
            if (called.getDeclaringClass() == LifecycleMixin.class) {
                return interceptors.invoke(target, called, null, arguments);
            }
            if (called.getDeclaringClass() == Object.class) {
                return Reflections.invokeAndUnwrap(target, called, arguments);
            }
            // Interceptors are bound to the implementation, while a caller may come through a bridge or an interface.
            Method method = implementations.computeIfAbsent(
                    called, any -> new Overrides(instance.getClass()).of(any).get(0));
            return interceptors.invoke(target, method, method, arguments);
        }
    }
}
