package org.eeoutbox.quarkus.internal.deployment;

import io.quarkus.arc.VetoedProducer;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.ExcludedTypeBuildItem;
import io.quarkus.arc.deployment.ObserverTransformerBuildItem;
import io.quarkus.arc.deployment.UnremovableBeanBuildItem;
import io.quarkus.arc.processor.ObserverTransformer;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.IsTest;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.FeatureBuildItem;
import io.quarkus.deployment.builditem.IndexDependencyBuildItem;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.inject.Vetoed;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.Outboxed;
import org.eeoutbox.jpa.inbox.tenant.TenantHookInterceptor;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.WarResources;
import org.eeoutbox.jpa.wiring.stores.StoreBeans;
import org.eeoutbox.quarkus.TestOutbox;
import org.eeoutbox.quarkus.internal.CurrentTest;
import org.eeoutbox.quarkus.internal.IdentityLogin;
import org.eeoutbox.quarkus.internal.MissingLogin;
import org.eeoutbox.quarkus.internal.OutboxOnly;
import org.eeoutbox.quarkus.internal.QuarkusCapture;
import org.eeoutbox.quarkus.internal.QuarkusDiscovery;
import org.eeoutbox.quarkus.internal.QuarkusHealth;
import org.eeoutbox.quarkus.internal.QuarkusPropagation;
import org.eeoutbox.quarkus.internal.QuarkusRelay;
import org.eeoutbox.quarkus.internal.QuarkusResources;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.DotName;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.Type;

/** Chooses the outbox's beans: those that only a server needs make way for this host's. */
public class BeanSteps {

    private static final DotName INITIALIZED = DotName.createSimple(Initialized.class);

    /** For Quarkus. */
    public BeanSteps() {}

    @BuildStep
    FeatureBuildItem feature() {
        return new FeatureBuildItem("ee-outbox");
    }

    /** It has the interceptor bindings, and no beans.xml. */
    @BuildStep
    IndexDependencyBuildItem api() {
        return new IndexDependencyBuildItem("org.eeoutbox", "outbox-api");
    }

    @BuildStep
    AdditionalBeanBuildItem host(Capabilities capabilities) {
        AdditionalBeanBuildItem.Builder beans = AdditionalBeanBuildItem.builder()
                .addBeanClasses(
                        OutboxOnly.class,
                        QuarkusCapture.class,
                        QuarkusDiscovery.class,
                        QuarkusPropagation.class,
                        QuarkusRelay.class,
                        QuarkusResources.class);
        if (capabilities.isPresent(Capability.SMALLRYE_HEALTH)) {
            beans.addBeanClass(QuarkusHealth.class.getName());
        }
        beans.addBeanClass(capabilities.isPresent(Capability.SECURITY) ? IdentityLogin.class : MissingLogin.class);
        return beans.setUnremovable().build();
    }

    @BuildStep(onlyIf = IsTest.class)
    AdditionalBeanBuildItem testOutbox() {
        return AdditionalBeanBuildItem.builder()
                .addBeanClasses(TestOutbox.class, CurrentTest.class)
                .setUnremovable()
                .build();
    }

    @BuildStep(onlyIfNot = IsTest.class)
    ExcludedTypeBuildItem testBeans() {
        return new ExcludedTypeBuildItem("org.eeoutbox.testing.server.**");
    }

    @BuildStep
    List<ExcludedTypeBuildItem> serverBeans() {
        Stream<String> tenantHooks =
                Stream.of(TenantHookInterceptor.class.getDeclaredClasses()).map(Class::getName);
        Stream<String> others = Stream.of(
                WarResources.class.getName(),
                "org.eeoutbox.jpa.server.payara.*",
                "org.eeoutbox.relay.channel.EmitterHolder",
                "org.eeoutbox.relay.delivery.StreamHolder",
                "org.eeoutbox.relay.ejb.MissingStartup",
                "org.eeoutbox.relay.ejb.WarRelay",
                "org.eeoutbox.relay.health.HealthBeans");
        return Stream.concat(tenantHooks, others)
                .map(ExcludedTypeBuildItem::new)
                .toList();
    }

    @BuildStep
    void vetoes(BuildProducer<AnnotationsTransformerBuildItem> changes) {
        // The annotation is a stereotype only so that servers discover the class.
        changes.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forClasses()
                .whenAnyMatch(Outboxed.class)
                .transform(type -> type.add(Vetoed.class))));
        changes.produce(new AnnotationsTransformerBuildItem(AnnotationTransformation.forMethods()
                .whenMethod(method -> method.declaringClass().name().equals(DotName.createSimple(StoreBeans.class))
                        && method.returnType().name().equals(DotName.createSimple(HostModule.class)))
                .transform(method -> method.add(VetoedProducer.class))));
    }

    /** The outbox looks up its own beans, and those with which an application implements its interfaces. */
    @BuildStep
    UnremovableBeanBuildItem lookedUp() {
        return new UnremovableBeanBuildItem(bean ->
                bean.getTypes().stream().anyMatch(type -> type.name().toString().startsWith("org.eeoutbox.")));
    }

    /** Quarkus initializes the application context before the configuration of the run exists, so the host notifies these later. */
    @BuildStep
    ObserverTransformerBuildItem initialization() {
        return new ObserverTransformerBuildItem(new ObserverTransformer() {
            @Override
            public boolean appliesTo(Type observed, Set<AnnotationInstance> qualifiers) {
                return qualifiers.stream().anyMatch(each -> each.name().equals(INITIALIZED));
            }

            @Override
            public void transform(TransformationContext observer) {
                MethodInfo method = observer.getMethod();
                if (method != null && method.declaringClass().name().toString().startsWith("org.eeoutbox.jpa.")) {
                    observer.transform().removeAll().add(OutboxOnly.class).done();
                }
            }
        });
    }
}
