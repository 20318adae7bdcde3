package org.eeoutbox.jpa.capture;

import jakarta.enterprise.inject.InjectionException;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.config.KnownKeys;
import org.eeoutbox.internal.config.Mistake;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.config.UnsetVariables;
import org.eeoutbox.internal.consumer.ReadChecks;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.DeploymentReport;
import org.eeoutbox.internal.host.PayloadBeans;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.internal.relay.UnpublishedChannels;
import org.eeoutbox.jpa.retention.ReaderSettings;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.MappedEvent;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An application's event classes, marked or mapped, and the settings of capture. A host adds the types, {@linkplain #check checks},
 * and then passes on every event that is fired. On a server the host is {@link OutboxExtension}. Not for use by applications.
 */
@NullMarked
@SuppressWarnings("NullAway.Init") // The check sets what the beans read.
public class CaptureDeployment {

    static final System.Logger LOG = Log.named("org.eeoutbox.capture");

    private static final long LONGEST_START_SECONDS = 60;

    /** Stands in for the application's keys in a preview, which encrypts nothing. */
    private static final String UNUSED_KEY = "preview:" + "A".repeat(32);

    final UsedClasses used = new UsedClasses();

    private final Set<Class<?>> eventClasses = new LinkedHashSet<>();
    private final List<EventType> types = new ArrayList<>();
    private final PayloadBeans payloadBeans = new PayloadBeans(CaptureDeployment.class);
    private final RefusedEvents refusedEvents = new RefusedEvents();
    private final ObservedTypes observed = new ObservedTypes();
    private Config config;
    private DeploymentReport report;
    private UnmarkedEvents unmarked;
    private EventTypes eventTypes;
    private CaptureConfig captureConfig;
    private Optional<ReaderSettings> reader = Optional.empty();
    private PersistenceUnit persistenceUnit;
    private Optional<String> otherUnit = Optional.empty();
    private final CountDownLatch served = new CountDownLatch(1);
    private volatile @Nullable Capture capture;

    /** Creates one without event classes. */
    public CaptureDeployment() {}

    /** Notes the event classes that a type is or fires. */
    public void addType(AnnotatedType<?> type) {
        eventClasses.addAll(EventClasses.shownBy(type));
        used.add(type);
    }

    /** Notes an enabled bean of any kind. */
    public void addBean(Bean<?> bean) {
        payloadBeans.add(bean);
    }

    /**
     * Notes one of {@linkplain ObservedTypes#isOfApplication the application's} observers.
     *
     * @param insideFire whether it is neither asynchronous nor transactional
     */
    public void addObserver(String rawType, boolean insideFire) {
        observed.add(rawType, insideFire);
    }

    /** Reads the classes, the configuration and the outbox's persistence unit, and adds what is wrong to the report. */
    public void check(Supplier<PersistenceUnit> unit, DeploymentReport report) {
        this.report = report;
        Problems problems = report.problems();
        ClassLoader loader = ApplicationLoader.of(CaptureDeployment.class);
        config = ConfigProvider.getConfig(loader);
        List<String> misspellings = KnownKeys.misspellings(config, loader);
        misspellings.forEach(problems::add);
        if (misspellings.isEmpty()) {
            KnownKeys.strangers(config)
                    .forEach(sentence -> LOG.log(System.Logger.Level.WARNING, "OUTBOX-110 " + sentence));
        }
        problems.attempt(
                () -> Mistake.refuse(new UnsetVariables(config).inSettings().values()));
        for (Class<?> eventClass : eventClasses) {
            problems.attempt(() -> types.add(EventType.of(eventClass, config)));
        }
        boolean allMapped = problems.attempt(() -> addMappedTypes(loader, config));
        problems.attempt(() -> captureConfig = CaptureConfig.read(config, channelsOfTypes()));
        problems.attempt(() -> Payloads.sensitiveClasses(config, loader));
        problems.attempt(() -> reader = ReaderSettings.read(config));
        problems.attempt(() -> {
            persistenceUnit = unit.get();
            // A unit without the entity is the application's only one.
            otherUnit = persistenceUnit.mapsEntity() ? PersistenceUnit.other(loader) : Optional.empty();
        });
        // A class whose mapping is faulty would seem to be unmarked.
        if (allMapped) {
            eventTypes = new EventTypes(types, config);
            problems.attempt(() -> {
                unmarked = new UnmarkedEvents(used, types, observed, config);
                unmarked.checkAtStart();
            });
            problems.attempt(() -> used.qualified.checkAtStart(types));
            problems.attempt(() -> used.generic.checkAtStart(types));
        }
        report.offer(ReadChecks.class, JsonbPayloadSerializer::reader);
        report.addPreview(() -> previewClasses(loader, config));
    }

    private void addMappedTypes(ClassLoader loader, Config config) {
        Problems problems = new Problems();
        for (MappedEvent mapped : MappedEvent.all(config)) {
            problems.attempt(() -> types.add(EventType.of(mapped, loader, config)));
        }
        problems.throwIfAny();
    }

    private Set<String> channelsOfTypes() {
        return types.stream().map(EventType::channel).collect(Collectors.toCollection(HashSet::new));
    }

    private void previewClasses(ClassLoader loader, Config config) {
        if (payloadBeans.areCustom()) {
            return;
        }
        Set<String> published = channelsOfTypes();
        report.find(UnpublishedChannels.class)
                .ifPresent(relay ->
                        published.removeAll(relay.unpublishedChannels(CaptureDeployment.class.getClassLoader())));
        // A vault's configuration source may have the keys only once the application starts, so they alone must not
        // fail it.
        Optional<AesGcmProtector> protector = report.problems().isEmpty()
                ? Optional.of(AesGcmProtector.withKeys(UNUSED_KEY))
                : AesGcmProtector.of(config);
        Payloads payloads =
                Payloads.of(payloadBeans.jackson().orElseGet(JsonbPayloadSerializer::new), protector, config, loader);
        new ClassSettings(payloads, types, used, config).checkAtStart(published);
    }

    DeploymentReport report() {
        return report;
    }

    /**
     * Begins the capture of an event, before the application's observers.
     *
     * @param ours as for {@link #fired}
     */
    public void beforeObservers(Object event, BooleanSupplier ours) {
        EventType type;
        try {
            type = eventTypes.of(event).orElse(null);
        } catch (OutboxException e) {
            if (ours.getAsBoolean()) {
                throw refused(event.getClass().getName(), e);
            }
            return;
        }
        if (type != null && observed.isObservedInsideFire(event.getClass()) && ours.getAsBoolean()) {
            capture(type).open(event, type);
        }
    }

    /** Notes what an observer has thrown, as the cause of the commit's failure. Never throws, since that would hide it. */
    public void observerFailed(Object event, Throwable thrown) {
        try {
            eventTypes.of(event).ifPresent(type -> capture(type).observerFailed(event, type, thrown));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not record the exception of an observer.", e);
        }
    }

    /**
     * Captures an event if its class is one of the outbox's.
     *
     * @param ours whether this outbox is in charge of the code that has fired; asked only for such a class
     */
    public void fired(Object event, Supplier<Set<Annotation>> qualifiers, boolean async, BooleanSupplier ours) {
        type(event, qualifiers, ours).ifPresent(type -> {
            if (async) {
                capture(type).fireAsync(type);
            } else {
                capture(type).fire(event, type, observed.isObservedInsideFire(event.getClass()));
            }
        });
    }

    private Optional<EventType> type(Object event, Supplier<Set<Annotation>> qualifiers, BooleanSupplier ours) {
        try {
            unmarked.checkAtFire(event.getClass(), ours);
            Optional<EventType> found = eventTypes.of(event).filter(type -> ours.getAsBoolean());
            found.ifPresent(type -> used.qualified.checkAtFire(event.getClass(), type, qualifiers));
            return found;
        } catch (OutboxException e) {
            if (!ours.getAsBoolean()) {
                return Optional.empty();
            }
            throw refused(event.getClass().getName(), e);
        }
    }

    /** Handles a refusal that precedes {@link Capture}, which may not exist yet. */
    private OutboxException refused(String type, OutboxException refusal) {
        String what = "the event " + type + " was rejected";
        Capture ready = capture;
        if (ready != null) {
            ready.guard().refused(what, refusal);
        } else {
            registryOfThread().ifPresent(registry -> new CommitGuard(registry).refused(what, refusal));
        }
        return refusedEvents.add(refusal);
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
        if (capture != null || registryOfThread().isPresent()) {
            return;
        }
        Threads.await(() -> served.await(LONGEST_START_SECONDS, TimeUnit.SECONDS));
    }

    /** Empty on a thread that is not the container's. */
    private static Optional<TransactionSynchronizationRegistry> registryOfThread() {
        try {
            return Optional.ofNullable(InitialContext.doLookup("java:comp/TransactionSynchronizationRegistry"));
        } catch (NamingException e) {
            return Optional.empty();
        }
    }

    /** Open Liberty starts singletons before it tells observers that the application has begun. */
    private Capture early(EventType type) {
        try {
            return CDI.current().select(Capture.class).get();
        } catch (IllegalStateException | InjectionException e) {
            throw refused(
                    type.type(),
                    new OutboxConfigurationException(
                            "The event " + type.type()
                                    + " was fired before the outbox had started. Fire it in an observer of"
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

    /**
     * The configuration of capture; a getter, since an injected one may be a proxy.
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

    /** Which of the event classes the application appears to fire or to consume. */
    UsedClasses usedClasses() {
        return used;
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
