package org.eeoutbox.testing.internal;

import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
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
        if (type.getName().startsWith("jakarta.validation.Validator")) {
            return BeanValidation.isIntegratedWithCdi()
                    ? CDI.current().select(type).get()
                    : ServerBeans.standIn(type);
        }
        return Stream.<Object>of(source, NarayanaServices.REGISTRY, NarayanaServices.USER, NarayanaServices.MANAGER)
                .filter(type::isInstance)
                .findFirst()
                .orElseGet(() -> Proxies.of(type, (method, arguments) -> ejbContext(method, point)));
    }

    private static @Nullable Object ejbContext(Method method, InjectionPoint point) {
        return switch (method.getName()) {
            case "getUserTransaction" -> NarayanaServices.USER;
            case "getBusinessObject" -> referenceTo(point.getBean(), method);
            case "getRollbackOnly" -> NarayanaServices.REGISTRY.getRollbackOnly();
            case "setRollbackOnly" -> {
                NarayanaServices.REGISTRY.setRollbackOnly();
                yield null;
            }
            default -> throw Proxies.unsupported(method);
        };
    }

    /** Only a bean with one instance can be looked up again. */
    private static Object referenceTo(@Nullable Bean<?> bean, Method method) {
        if (bean == null || !SessionBeans.isSessionBean(bean.getBeanClass())) {
            throw Proxies.unsupported(method);
        }
        BeanManager beans = CDI.current().getBeanManager();
        return beans.getReference(bean, Object.class, beans.createCreationalContext(bean));
    }

    @Override
    public void cleanup() {}
}
