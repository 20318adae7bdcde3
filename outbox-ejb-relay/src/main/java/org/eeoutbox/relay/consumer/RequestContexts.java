package org.eeoutbox.relay.consumer;

import static java.util.Objects.requireNonNullElseGet;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.context.spi.AlterableContext;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eeoutbox.internal.tenant.TenantCall.Work;
import org.jspecify.annotations.Nullable;

/** Provides CDI's request context on threads that have none. Thread-safe. */
public final class RequestContexts {

    private final Instance<RequestContextController> controllers;
    private final BeanManager beanManager;

    /**
     * A pool of controllers, since creating one for each call is costly. It grows to the largest number that was in use
     * at once.
     */
    private final Queue<RequestContextController> idle = new ConcurrentLinkedQueue<>();

    private volatile @Nullable List<Bean<?>> scoped;

    public RequestContexts(Instance<Object> beans) {
        this.controllers = beans.select(RequestContextController.class);
        this.beanManager = beans.select(BeanManager.class).get();
    }

    /** Runs work in the thread's request context, or in a new one if none is active. */
    public <T, E extends Exception> T within(Work<T, E> work) throws E {
        try (Request request = open()) {
            request.activate();
            return work.run();
        }
    }

    /** Returns a request context that the caller must activate and close itself. */
    Request open() {
        return new Request();
    }

    /** Returns an action that destroys the request-scoped beans that are created on this thread from now on. */
    Runnable checkpoint() {
        AlterableContext context = (AlterableContext) beanManager.getContext(RequestScoped.class);
        List<Bean<?>> absent =
                scoped().stream().filter(bean -> context.get(bean) == null).toList();
        return () -> absent.stream().filter(bean -> context.get(bean) != null).forEach(context::destroy);
    }

    private List<Bean<?>> scoped() {
        List<Bean<?>> known = scoped;
        if (known == null) {
            known = beanManager.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                    .filter(bean -> bean.getScope().equals(RequestScoped.class))
                    .toList();
            scoped = known;
        }
        return known;
    }

    final class Request implements AutoCloseable {
        private final RequestContextController controller = requireNonNullElseGet(idle.poll(), controllers::get);

        void activate() {
            controller.activate();
        }

        @Override
        public void close() {
            controller.deactivate();
            idle.add(controller);
        }
    }
}
