package org.eeoutbox.quarkus.internal.deployment;

import io.quarkus.arc.deployment.SynthesisFinishedBuildItem;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.arc.processor.ObserverInfo;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.RunTimeConfigurationDefaultBuildItem;
import io.quarkus.resteasy.reactive.server.spi.UnwrappedExceptionBuildItem;
import java.util.Set;
import org.eeoutbox.OutboxRoleRequiredException;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.quarkus.internal.QuarkusCapture;
import org.eeoutbox.spi.Tracing;
import org.jboss.jandex.DotName;
import org.jboss.jandex.Type;

/** Sets the defaults with which the outbox follows Quarkus's conventions. The application's own keys outrank them. */
public class ConventionSteps {

    private static final String SECURITY_EVENT = "io.quarkus.security.spi.runtime.SecurityEvent";
    private static final Set<DotName> OF_EVERY_EVENT = Set.of(DotNames.ANY, DotNames.DEFAULT);

    /** For Quarkus. */
    public ConventionSteps() {}

    @BuildStep
    RunTimeConfigurationDefaultBuildItem kafkaLogin() {
        return new RunTimeConfigurationDefaultBuildItem(Setting.KAFKA_SHARED_LOGIN.key(), "true");
    }

    /** Unless the application maps the exception, Quarkus REST maps its cause to 401 or 403, as for {@code @RolesAllowed}. */
    @BuildStep
    UnwrappedExceptionBuildItem missingRole() {
        return new UnwrappedExceptionBuildItem(OutboxRoleRequiredException.class);
    }

    /** Unlike MicroProfile Telemetry, Quarkus traces unless it is told not to. */
    @BuildStep
    void traces(Capabilities capabilities, BuildProducer<RunTimeConfigurationDefaultBuildItem> defaults) {
        if (capabilities.isPresent(Capability.OPENTELEMETRY_TRACER)) {
            defaults.produce(
                    new RunTimeConfigurationDefaultBuildItem(Tracing.KEY, "${quarkus.otel.sdk.disabled:false}"));
        }
    }

    /**
     * Quarkus fires security events in each request if anything observes them, and capture observes {@code Object}. Narrowing that to
     * the classes that the build knows would lose events: a class may be in a jar without an index, or be mapped only in the run.
     */
    @BuildStep
    void unobservedSecurityEvents(
            Capabilities capabilities,
            SynthesisFinishedBuildItem container,
            BuildProducer<RunTimeConfigurationDefaultBuildItem> defaults) {
        if (capabilities.isPresent(Capability.SECURITY)
                && container.getObservers().stream().noneMatch(ConventionSteps::mayWantSecurityEvents)) {
            defaults.produce(new RunTimeConfigurationDefaultBuildItem("quarkus.security.events.enabled", "false"));
        }
    }

    private static boolean mayWantSecurityEvents(ObserverInfo observer) {
        if (DotName.createSimple(QuarkusCapture.class).equals(observer.getBeanClass())
                || observer.getObservedType().kind() == Type.Kind.PRIMITIVE
                || !observer.getQualifiers().stream().allMatch(each -> OF_EVERY_EVENT.contains(each.name()))) {
            return false;
        }
        try {
            ClassLoader loader = Thread.currentThread().getContextClassLoader();
            Class<?> observed = Class.forName(observer.getObservedType().name().toString(), false, loader);
            return observed == Object.class
                    || Class.forName(SECURITY_EVENT, false, loader).isAssignableFrom(observed);
        } catch (ClassNotFoundException | LinkageError generated) {
            return true;
        }
    }
}
