package org.eeoutbox.testing.internal;

import jakarta.enterprise.inject.spi.InjectionPoint;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jboss.weld.injection.spi.ResourceInjectionServices;
import org.jboss.weld.injection.spi.ResourceReferenceFactory;
import org.jboss.weld.injection.spi.helpers.SimpleResourceReference;
import org.jspecify.annotations.Nullable;

/** Injects {@code @Resource} by type. A resource that only a server has fails when it is used, not at deployment. */
record ResourceInjection(DataSource source) implements ResourceInjectionServices {
    @Override
    public ResourceReferenceFactory<Object> registerResourceInjectionPoint(InjectionPoint point) {
        return () -> new SimpleResourceReference<>(resource(point));
    }

    @Override
    public ResourceReferenceFactory<Object> registerResourceInjectionPoint(String jndiName, String mappedName) {
        throw Proxies.unsupported("The resource " + jndiName);
    }

    private Object resource(InjectionPoint point) {
        if (!(point.getType() instanceof Class<?> type) || !type.isInterface()) {
            throw Proxies.unsupported("The resource " + point.getMember());
        }
        return Stream.<Object>of(source, NarayanaServices.REGISTRY, NarayanaServices.USER, NarayanaServices.MANAGER)
                .filter(type::isInstance)
                .findFirst()
                .orElseGet(() -> Proxies.of(type, (method, arguments) -> ejbContext(method)));
    }

    private static @Nullable Object ejbContext(Method method) {
        return switch (method.getName()) {
            case "getUserTransaction" -> NarayanaServices.USER;
            case "getRollbackOnly" -> NarayanaServices.REGISTRY.getRollbackOnly();
            case "setRollbackOnly" -> {
                NarayanaServices.REGISTRY.setRollbackOnly();
                yield null;
            }
            default -> throw Proxies.unsupported(method);
        };
    }

    @Override
    public void cleanup() {}
}
