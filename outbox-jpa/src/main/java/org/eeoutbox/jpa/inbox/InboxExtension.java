package org.eeoutbox.jpa.inbox;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.interceptor.Interceptor;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.Dispatched;
import org.eeoutbox.internal.host.DeploymentReport;

/** Feeds an {@link InboxDeployment} from CDI's events, and binds its interceptors. What is wrong fails the deployment. */
public class InboxExtension extends InboxDeployment implements Extension {

    private final Map<ConsumerSignature, List<Annotation>> annotations = new HashMap<>();

    /** For the container. */
    public InboxExtension() {}

    /**
     * Runs after the relay's extension, whose stand-in for {@code @Incoming} later reveals the typed consumers.
     * {@code @WithAnnotations} would miss a bean whose only annotation is in an interface.
     * The bound {@code T} excludes no type, and keeps Weld from logging WELD-000411.
     */
    <T> void collect(@Observes @Priority(Interceptor.Priority.LIBRARY_AFTER) ProcessAnnotatedType<? extends T> event) {
        for (ConsumerSignature signature : addType(event.getAnnotatedType())) {
            List<Annotation> all = new ArrayList<>();
            annotations.put(signature, all);
            // CDI inherits no binding, and containers differ in which declaration they intercept.
            event.configureAnnotatedType()
                    .filterMethods(each -> signature.declarations().contains(each.getJavaMember()))
                    .forEach(each -> {
                        all.addAll(each.getAnnotated().getAnnotations());
                        signature
                                .idempotent()
                                .ifPresent(binding -> each.remove(Idempotent.class::isInstance)
                                        .add(binding));
                    });
        }
    }

    void bean(@Observes ProcessBean<?> found) {
        addBean(found.getBean());
    }

    void report(@Observes AfterBeanDiscovery discovery) {
        check(
                method -> annotations.getOrDefault(method, List.of()).stream()
                        .anyMatch(each -> each.annotationType() == Dispatched.class),
                DeploymentReport.of(discovery, InboxExtension.class).problems());
    }
}
