package org.eeoutbox.jpa.capture;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.inject.Inject;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.host.DeploymentReport;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.jpa.wiring.MissingRelay;

/**
 * Feeds a {@link CaptureDeployment} from CDI's events, and observes the application's. What is wrong with a class,
 * with the configuration or with persistence.xml fails the deployment.
 */
public class OutboxExtension extends CaptureDeployment implements Extension {

    private final MissingRelay missingRelay = new MissingRelay();
    private final EnclosedObservers enclosed = new EnclosedObservers();

    <T> void collect(@Observes @WithAnnotations({Outboxed.class, Inject.class}) ProcessAnnotatedType<T> type) {
        addType(type.getAnnotatedType());
        if (type.getAnnotatedType().getJavaClass().isAnnotationPresent(Outboxed.class)) {
            type.veto();
        }
    }

    void noteBean(@Observes ProcessBean<?> found) {
        addBean(found.getBean());
    }

    void noteConsumers(@Observes ProcessManagedBean<?> bean) {
        if (!ApplicationLoader.isOfAnother(
                OutboxExtension.class, bean.getBean().getBeanClass().getClassLoader())) {
            used.add(bean.getAnnotatedBeanClass());
            bean.getAnnotatedBeanClass().getMethods().forEach(method -> missingRelay.note(method.getJavaMember()));
        }
    }

    <T> void noteObserver(@Observes ProcessObserverMethod<T, ?> found) {
        ObserverMethod<T> observer = found.getObserverMethod();
        Class<?> bean = observer.getBeanClass();
        if (!ObservedTypes.isOfApplication(
                bean.getName(),
                observer.getObservedQualifiers().stream()
                        .map(each -> each.annotationType().getName()))) {
            return;
        }
        Class<?> type = Types.raw(observer.getObservedType());
        boolean insideFire = !observer.isAsync() && observer.getTransactionPhase() == TransactionPhase.IN_PROGRESS;
        addObserver(type.getName(), insideFire);

        if (insideFire && !Extension.class.isAssignableFrom(bean) && ObservedTypes.isEnclosed(type.getName())) {
            found.setObserverMethod(enclosed.enclose(observer, this::observerFailed));
        }
    }

    void register(@Observes AfterBeanDiscovery discovery) {
        ClassLoader loader = ApplicationLoader.of(OutboxExtension.class);
        DeploymentReport report = DeploymentReport.of(discovery, OutboxExtension.class);
        check(() -> PersistenceUnit.find(loader), report);
        if (report.problems().isEmpty()) {
            discovery.addObserverMethod(new EventObserver(
                    false, EnclosedObservers.FIRST, event -> beforeObservers(event.getEvent(), () -> isOurs(event))));
            observe(discovery, false, EnclosedObservers.LAST);
            observe(discovery, true, ObserverMethod.DEFAULT_PRIORITY);
            missingRelay
                    .warning(
                            loader,
                            ConfigProvider.getConfig(loader),
                            captureConfig().channels())
                    .ifPresent(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        }
    }

    void fail(@Observes @Priority(DeploymentReport.AFTER_THE_CHECKS) AfterBeanDiscovery discovery, BeanManager beans) {
        DeploymentReport.failDiscovery(discovery, beans);
    }

    /**
     * Observes all events of the application and takes out ours: an observer per class would miss the classes that the
     * container does not show, and their events would vanish.
     */
    private void observe(AfterBeanDiscovery discovery, boolean async, int priority) {
        discovery.addObserverMethod(new EventObserver(
                async,
                priority,
                event -> fired(
                        event.getEvent(), () -> event.getMetadata().getQualifiers(), async, () -> isOurs(event))));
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
}
