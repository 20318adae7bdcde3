package org.eeoutbox.testing.internal;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessBeanAttributes;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import java.lang.annotation.Annotation;
import java.lang.reflect.Member;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.OutboxConfigurationException;

/** Fails the deployment if a server would have no bean for a {@code @RestClient}, which a mock or a stand-in would hide. */
class RestClients implements Extension {
    private static final String API = "org.eclipse.microprofile.rest.client.inject.";

    private final Map<Class<?>, Member> unregistered = new LinkedHashMap<>();
    private final Set<Type> supplied = new HashSet<>();

    void collect(@Observes ProcessInjectionPoint<?, ?> event) {
        InjectionPoint point = event.getInjectionPoint();
        if (has(point.getQualifiers().stream(), "RestClient")
                && point.getType() instanceof Class<?> type
                && type.isInterface()
                && !has(Stream.of(type.getAnnotations()), "RegisterRestClient")) {
            unregistered.putIfAbsent(type, point.getMember());
        }
    }

    /** An application may produce the client itself. This runs before a mock replaces that producer. */
    void noteOwnClient(@Observes @Priority(0) ProcessBeanAttributes<?> event) {
        if (has(event.getBeanAttributes().getQualifiers().stream(), "RestClient")) {
            supplied.addAll(event.getBeanAttributes().getTypes());
        }
    }

    void check(@Observes AfterDeploymentValidation event) {
        unregistered.forEach((type, member) -> {
            if (!supplied.contains(type)) {
                event.addDeploymentProblem(new OutboxConfigurationException(member.getDeclaringClass()
                                .getName()
                        + " injects " + type.getName() + " with @RestClient, but a server would have no such bean."
                        + " Add @RegisterRestClient to " + type.getSimpleName() + "."));
            }
        });
    }

    private static boolean has(Stream<Annotation> annotations, String simpleName) {
        return annotations.anyMatch(each -> each.annotationType().getName().equals(API + simpleName));
    }
}
