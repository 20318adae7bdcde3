package org.eeoutbox.jpa.capture;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.InjectionException;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.retention.ReaderSettings;
import org.eeoutbox.jpa.wiring.MissingRelay;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.EventClasses;
import org.eeoutbox.spi.KnownKeys;
import org.eeoutbox.spi.MappedEvent;

/**
 * Finds the event classes of an application, marked or mapped, and observes their events. What is wrong with a class,
 * with the configuration or with persistence.xml fails the deployment.
 */
public class OutboxExtension implements Extension {

    private static final System.Logger LOG = Log.named("org.eeoutbox.capture");

    private static final long LONGEST_START_SECONDS = 60;

    private final Set<Class<?>> eventClasses = new LinkedHashSet<>();
    private final List<EventType> types = new ArrayList<>();
    private final List<OutboxConfigurationException> problems = new ArrayList<>();
    private final RefusedEvents refusedEvents = new RefusedEvents();
    private final MissingRelay missingRelay = new MissingRelay();
    private EventTypes eventTypes;
    private CaptureConfig captureConfig;
    private Optional<ReaderSettings> reader = Optional.empty();
    private PersistenceUnit persistenceUnit;
    private Optional<String> otherUnit = Optional.empty();
    private final CountDownLatch served = new CountDownLatch(1);
    private volatile Capture capture;

    <T> void collect(@Observes @WithAnnotations({Outboxed.class, Inject.class}) ProcessAnnotatedType<T> type) {
        eventClasses.addAll(EventClasses.shownBy(type.getAnnotatedType()));
        if (type.getAnnotatedType().getJavaClass().isAnnotationPresent(Outboxed.class)) {
            type.veto();
        }
    }

    void noteConsumers(@Observes ProcessManagedBean<?> bean) {
        if (!ApplicationLoader.isOfAnother(
                OutboxExtension.class, bean.getBean().getBeanClass().getClassLoader())) {
            bean.getAnnotatedBeanClass().getMethods().forEach(method -> missingRelay.note(method.getJavaMember()));
        }
    }

    void register(@Observes AfterBeanDiscovery discovery) {
        ClassLoader loader = ApplicationLoader.of(OutboxExtension.class);
        Config config = ConfigProvider.getConfig(loader);
        KnownKeys.strangers(config).forEach(sentence -> LOG.log(System.Logger.Level.WARNING, "OUTBOX-110 " + sentence));
        for (Class<?> eventClass : eventClasses) {
            attempt(() -> types.add(EventType.of(eventClass, config)));
        }
        attempt(() -> {
            for (MappedEvent mapped : MappedEvent.all(config)) {
                attempt(() -> types.add(EventType.of(mapped, loader, config)));
            }
            captureConfig = CaptureConfig.read(
                    config, types.stream().map(EventType::channel).collect(Collectors.toSet()));
        });
        if (problems.isEmpty()) {
            attempt(() -> Payloads.sensitiveClasses(config, loader));
        }
        attempt(() -> reader = ReaderSettings.read(config));
        attempt(() -> {
            persistenceUnit = PersistenceUnit.find(loader);
            otherUnit = PersistenceUnit.other(loader);
        });
        if (problems.isEmpty()) {
            eventTypes = new EventTypes(types, config);
            observe(discovery, eventTypes);
            missingRelay
                    .warning(loader, config, captureConfig.channels())
                    .ifPresent(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        }
        // Not later: other extensions start to work after the validation, and what they throw would hide ours.
        problems.forEach(discovery::addDefinitionError);
    }

    /**
     * Observes all events of the application and takes out ours: an observer per class would miss the classes that the
     * container does not show, and their events would vanish.
     */
    private void observe(AfterBeanDiscovery discovery, EventTypes all) {
        discovery.addObserverMethod(new EventObserver(
                false, fired -> type(all, fired).ifPresent(type -> capture(type).fire(fired.getEvent(), type))));
        discovery.addObserverMethod(new EventObserver(
                true, fired -> type(all, fired).ifPresent(type -> capture(type).fireAsync(type))));
    }

    private Optional<EventType> type(EventTypes all, EventContext<Object> fired) {
        try {
            return all.of(fired.getEvent()).filter(type -> isOurs(fired));
        } catch (OutboxException e) {
            if (!isOurs(fired)) {
                return Optional.empty();
            }
            throw refusedEvents.add(e);
        }
    }

    /**
     * In an EAR the events of all modules come here. Those of a WAR with an outbox of its own are that one's; of beans that
     * the WARs share, the thread tells whose they are.
     */
    private static boolean isOurs(EventContext<Object> fired) {
        return !ApplicationLoader.isOfAnother(
                OutboxExtension.class,
                firing(fired.getMetadata().getInjectionPoint()),
                Thread.currentThread().getContextClassLoader());
    }

    /** Null if nothing was injected, as when a BeanManager fires. */
    private static ClassLoader firing(InjectionPoint event) {
        if (event == null || event.getBean() == null && event.getMember() == null) {
            return null;
        }
        return (event.getBean() == null
                        ? event.getMember().getDeclaringClass()
                        : event.getBean().getBeanClass())
                .getClassLoader();
    }

    private Capture capture(EventType type) {
        awaitStart();
        Capture ready = capture;
        return ready == null ? early(type) : ready;
    }

    /**
     * Lets a thread that is none of the container's wait until the application has started: Reactive Messaging may deliver
     * before, and WildFly finds the resources of the outbox's beans on its own threads only.
     */
    public void awaitStart() {
        if (capture != null || isOfContainer()) {
            return;
        }
        try {
            served.await(LONGEST_START_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isOfContainer() {
        try {
            return InitialContext.doLookup("java:comp/TransactionSynchronizationRegistry") != null;
        } catch (NamingException e) {
            return false;
        }
    }

    /** Open Liberty starts singletons before it tells observers that the application has begun. */
    private Capture early(EventType type) {
        try {
            return CDI.current().select(Capture.class).get();
        } catch (IllegalStateException | InjectionException e) {
            throw refusedEvents.add(new OutboxConfigurationException(
                    "The event " + type.type() + " was fired before the outbox had started. Fire it in an observer of"
                            + " jakarta.enterprise.event.Startup, or later.",
                    e));
        }
    }

    /**
     * Takes the bean that the observers call. The extension cannot look it up: on Payara, its bean manager does not see
     * the beans of its own archive.
     */
    void serve(Capture bean) {
        capture = bean;
        served.countDown();
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (OutboxConfigurationException e) {
            problems.add(e);
        }
    }

    /**
     * The configuration of capture; a getter, since an injected extension is a proxy.
     *
     * @return the configuration
     */
    CaptureConfig captureConfig() {
        return captureConfig;
    }

    /**
     * By what an external reader reads.
     *
     * @return empty unless one publishes
     */
    Optional<ReaderSettings> reader() {
        return reader;
    }

    /**
     * The classes of events that were found.
     *
     * @return what is known of each
     */
    List<EventType> types() {
        return List.copyOf(types);
    }

    /** The type that captures events of a class; empty if there is none. */
    Optional<EventType> typeOf(Class<?> eventClass) {
        return eventTypes.ofClass(eventClass);
    }

    /**
     * The persistence unit that the outbox is a part of.
     *
     * @return the unit
     */
    PersistenceUnit persistenceUnit() {
        return persistenceUnit;
    }

    /**
     * Finds out whether the application has a JTA unit besides the outbox's.
     *
     * @return the name of one
     */
    public Optional<String> otherUnit() {
        return otherUnit;
    }

    /**
     * What was refused so far.
     *
     * @return always the same
     */
    RefusedEvents refusedEvents() {
        return refusedEvents;
    }
}
