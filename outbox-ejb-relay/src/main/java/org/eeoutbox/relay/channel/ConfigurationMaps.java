package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.util.TypeLiteral;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.NullMarked;

/** Finds the {@code Map} beans that SmallRye's connectors take configuration from. */
@NullMarked
final class ConfigurationMaps {

    private static final String IDENTIFIER = "io.smallrye.common.annotation.Identifier";
    private static final Type MAP = new TypeLiteral<Map<String, Object>>() {}.getType();

    /** Collected during discovery: on Payara an extension's bean manager does not resolve the application's beans. */
    private final List<Bean<?>> maps = new CopyOnWriteArrayList<>();

    void add(Bean<?> bean) {
        if (bean.getTypes().stream().anyMatch(MAP::equals)) {
            maps.add(bean);
        }
    }

    @SuppressWarnings("unchecked")
    Map<String, Object> find(String identifier, BeanManager beans) {
        Bean<?> bean = beans.resolve(named(identifier));
        return bean == null
                ? Map.of()
                : (Map<String, Object>) beans.getReference(bean, MAP, beans.createCreationalContext(bean));
    }

    /** Replaces {@link #find} while no bean can be created, and so throws if the map exists. */
    Map<String, Object> withoutBeans(String identifier) {
        if (!named(identifier).isEmpty()) {
            throw new IllegalStateException("The configuration map '" + identifier + "' cannot be read yet.");
        }
        return Map.of();
    }

    private Set<Bean<?>> named(String identifier) {
        return maps.stream()
                .filter(map -> identifier.equals(map.getName())
                        || map.getQualifiers().stream().anyMatch(each -> identifies(each, identifier)))
                .collect(Collectors.toSet());
    }

    private static boolean identifies(Annotation qualifier, String identifier) {
        return qualifier.annotationType().getName().equals(IDENTIFIER)
                && identifier.equals(Reflection.member(qualifier, "value"));
    }
}
