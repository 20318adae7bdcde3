package org.eeoutbox.relay.ejb;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Typed;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.inject.Inject;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.relay.RelayLog;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the outbox's own observers of {@link Startup} in a container that does not fire it, where no consumer would ever be called.
 * CDI fires that event directly after the application context is initialized. This object is also the event's context,
 * without which OpenWebBeans cannot inject an observer's other parameters. Thread-safe.
 */
@NullMarked
@ApplicationScoped
@Typed(MissingStartup.class)
class MissingStartup implements EventContext<Startup>, EventMetadata {

    static final long TIMEOUT_NANOS = 3_000_000_000L;

    private static final String OWN_CLASSES = "org[.]eeoutbox[.](jpa|relay|jms)[.].*";

    @Inject
    @SuppressWarnings("NullAway.Init")
    BeanManager beans;

    private final AtomicBoolean started = new AtomicBoolean();
    private volatile OptionalLong initializedAt = OptionalLong.empty();

    void initialized(@Observes @Priority(HookExtension.LAST) @Initialized(ApplicationScoped.class) Object context) {
        initializedAt = OptionalLong.of(System.nanoTime());
    }

    void started(@Observes @Priority(HookExtension.FIRST) Startup event) {
        started.set(true);
    }

    /**
     * Notifies the outbox's startup observers if the container has not done so in time. Failures are only logged, since
     * it is too late to fail the deployment.
     */
    void replaceIfOverdue(long now) {
        if (initializedAt.isEmpty() || now - initializedAt.getAsLong() < TIMEOUT_NANOS || started.getAndSet(true)) {
            return;
        }
        RelayLog.NO_STARTUP.log();
        beans.resolveObserverMethods(getEvent()).stream()
                .filter(observer -> isOwn(observer.getBeanClass()))
                .sorted(Comparator.comparingInt(ObserverMethod::getPriority))
                .forEach(observer -> Tick.survive(() -> notify(observer)));
    }

    @SuppressWarnings("unchecked") // An observer of a supertype only reads the event.
    private void notify(ObserverMethod<? super Startup> observer) {
        ((ObserverMethod<Startup>) observer).notify(this);
    }

    @Override
    public Startup getEvent() {
        return new Startup();
    }

    @Override
    public EventMetadata getMetadata() {
        return this;
    }

    @Override
    public Set<Annotation> getQualifiers() {
        return Set.of(Any.Literal.INSTANCE);
    }

    @Override
    public @Nullable InjectionPoint getInjectionPoint() {
        return null;
    }

    @Override
    public Type getType() {
        return Startup.class;
    }

    static boolean isOwn(Class<?> type) {
        return type.getName().matches(OWN_CLASSES)
                && !ApplicationLoader.isOfAnother(MissingStartup.class, type.getClassLoader());
    }
}
