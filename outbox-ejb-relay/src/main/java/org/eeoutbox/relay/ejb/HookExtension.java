package org.eeoutbox.relay.ejb;

import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.ProcessSyntheticObserverMethod;
import jakarta.enterprise.inject.spi.configurator.ObserverMethodConfigurator;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reports when the observers of the application's start run. Weld fires these events for one module at a time, and on Payara a WAR's
 * libraries are not in the module of its classes: they start first, whatever their observers' priorities. So each class
 * with such an observer gets further ones under its own name, which Weld puts into its module. A container service; not for use by
 * applications. Thread-safe.
 */
@NullMarked
public class HookExtension implements Extension {
    /** Weld compares priorities by subtraction, so a negative one can overflow and come last. */
    static final int FIRST = 0;

    /** Leaves room to subtract an application's negative priority. */
    static final int LAST = Integer.MAX_VALUE / 2;

    private final Set<Class<?>> starting = ConcurrentHashMap.newKeySet();
    private final NavigableSet<Integer> initializedPriorities = new ConcurrentSkipListSet<>(Set.of(FIRST));
    private final NavigableSet<Integer> startupPriorities = new ConcurrentSkipListSet<>();
    private final StartHooks start = new StartHooks();
    private volatile boolean hasNode;
    private volatile @Nullable Thread starter;

    /** For the container. */
    public HookExtension() {}

    void collect(@Observes ProcessObserverMethod<?, ?> event) {
        ObserverMethod<?> observer = event.getObserverMethod();
        Class<?> type = observer.getBeanClass();
        hasNode |= type == RunningNode.class;
        if (event instanceof ProcessSyntheticObserverMethod || !isOfApplication(type)) {
            return;
        }
        Set<Annotation> qualifiers = observer.getObservedQualifiers();
        if (observer.getObservedType().equals(Startup.class)) {
            starting.add(type);
            startupPriorities.add(observer.getPriority());
        } else if (qualifiers.contains(Initialized.Literal.APPLICATION)) {
            starting.add(type);
            initializedPriorities.add(observer.getPriority());
        }
    }

    /** The other WARs of an EAR start and stop on their own. */
    private static boolean isOfApplication(Class<?> type) {
        return Objects.equals(type.getClassLoader(), HookExtension.class.getClassLoader())
                && !Extension.class.isAssignableFrom(type)
                && !MissingStartup.isOwn(type);
    }

    void addObservers(@Observes AfterBeanDiscovery discovery) {
        if (!hasNode || !discovery.getClass().getName().startsWith("org.jboss.weld.")) {
            return;
        }
        for (Class<?> type : starting) {
            start.expect(type);
            add(discovery, type, Object.class, initializedPriorities.first(), () -> begun(type))
                    .addQualifier(Initialized.Literal.APPLICATION);
            add(discovery, type, Startup.class, afterStartupObservers(), () -> start.ended(type));
        }
    }

    /** Stays next to the application's priorities, since a distant one could overflow in a comparison and disorder them. */
    private int afterStartupObservers() {
        if (startupPriorities.isEmpty()) {
            return LAST;
        }
        return (int) Math.min(startupPriorities.last() + 1L, Integer.MAX_VALUE);
    }

    private static ObserverMethodConfigurator<Object> add(
            AfterBeanDiscovery discovery, Class<?> owner, Class<?> event, int priority, Runnable action) {
        return discovery
                .addObserverMethod()
                .beanClass(owner)
                .observedType(event)
                .priority(priority)
                .notifyWith(context -> action.run());
    }

    /** Sets what to run once after the observers of the start, which may be now. */
    public void whenStarted(Runnable afterStart) {
        start.whenEnded(afterStart, System.nanoTime());
    }

    /** To be called regularly. Returns true once, if it stops waiting for an observer that has begun. */
    public boolean tick(long nanoTime) {
        List<String> unfinished = start.giveUpIfOverdue(nanoTime);
        if (unfinished.isEmpty() || !isStillStarting()) {
            return false;
        }
        PendingLogMessage.of(ConsumerLog.SLOW_STARTUP, unfinished).log();
        return true;
    }

    private void begun(Class<?> type) {
        starter = Thread.currentThread();
        start.begun(type);
    }

    /** Not if an observer has thrown. WildFly leaves the EJBs of that failed deployment running, and its consumers must not start. */
    private boolean isStillStarting() {
        Thread thread = starter;
        return thread != null
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().startsWith("org.jboss.weld.event."));
    }
}
