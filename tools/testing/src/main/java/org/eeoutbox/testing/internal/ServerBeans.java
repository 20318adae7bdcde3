package org.eeoutbox.testing.internal;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lets an application deploy although it injects beans that only a server has, such as an {@code Emitter}, a {@code
 * SecurityContext} or a repository. They fail when they are used, unless the test supplies its own.
 */
class ServerBeans implements Extension {
    private static final Pattern PLATFORM = Pattern.compile(
            "(jakarta\\.(servlet|faces|batch|security|jms|validation|ws|enterprise\\.concurrent)|java\\.security"
                    + "|org\\.eclipse\\.microprofile\\.(jwt|metrics|reactive|rest)|io\\.smallrye\\.reactive|io\\.opentelemetry)\\..+");

    private record Requirement(Type type, Set<Annotation> qualifiers) {
        Type raw() {
            return type instanceof ParameterizedType generic ? generic.getRawType() : type;
        }

        /** The validator's extension adds its beans too late for this extension to see them. */
        boolean isSuppliedByValidator() {
            return raw().getTypeName().startsWith("jakarta.validation.Validator")
                    && BeanValidation.isIntegratedWithCdi();
        }

        boolean isOfPlatform() {
            return Stream.concat(Stream.of(raw()), qualifiers.stream().map(Annotation::annotationType))
                    .anyMatch(each -> PLATFORM.matcher(each.getTypeName()).matches());
        }
    }

    private final Set<Requirement> required = ConcurrentHashMap.newKeySet();

    void collect(@Observes ProcessInjectionPoint<?, ?> event) {
        required.add(new Requirement(
                event.getInjectionPoint().getType(), event.getInjectionPoint().getQualifiers()));
    }

    void supply(@Observes @Priority(Integer.MAX_VALUE / 2) AfterBeanDiscovery discovery, BeanManager beans) {
        Map<Requirement, Class<?>> missing = new HashMap<>();
        for (Requirement each : required) {
            if (each.raw() instanceof Class<?> type
                    && (each.isOfPlatform() || Repositories.isRepository(type))
                    && !each.isSuppliedByValidator()
                    && beans.getBeans(each.type(), each.qualifiers().toArray(Annotation[]::new))
                            .isEmpty()
                    && missing.keySet().stream().noneMatch(known -> satisfies(known, each, beans))) {
                missing.put(each, type);
            }
        }
        missing.forEach((each, type) -> discovery
                .addBean()
                .types(each.type())
                .qualifiers(each.qualifiers())
                .createWith(context -> standIn(type)));
    }

    /** A class cannot be proxied, so the creation of the bean that injects it fails. */
    static Object standIn(Class<?> type) {
        if (!type.isInterface()) {
            throw Proxies.unsupported("The injected " + type.getSimpleName());
        }
        if (type.getName().equals("jakarta.ws.rs.core.UriInfo")) {
            return RootUriInfo.create();
        }
        return Proxies.of(type, (method, arguments) -> {
            throw Repositories.isRepository(type) ? Repositories.missing(type) : unsupported(method);
        });
    }

    private static UnsupportedOperationException unsupported(Method method) {
        Class<?> type = method.getDeclaringClass();
        String problem = type.getSimpleName() + "." + method.getName() + " needs a server or a library. Add ";
        return switch (type.getPackageName()) {
            case "jakarta.validation" ->
                new UnsupportedOperationException(problem + BeanValidation.DEPENDENCIES + " as test dependencies.");
            case "org.eclipse.microprofile.metrics" ->
                new UnsupportedOperationException(problem + SmallRyeMetrics.DEPENDENCY + " as a test dependency.");
            default -> Proxies.unsupported(method);
        };
    }

    private static boolean satisfies(Requirement bean, Requirement wanted, BeanManager beans) {
        return bean.type().equals(wanted.type())
                && wanted.qualifiers().stream()
                        .allMatch(qualifier -> bean.qualifiers().stream()
                                .anyMatch(own -> beans.areQualifiersEquivalent(own, qualifier)));
    }
}
