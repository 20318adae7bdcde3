package org.eeoutbox.testing.internal;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Fits SmallRye Metrics into a test, if the project has it. It uses reflection, since even the API is optional. */
final class SmallRyeMetrics {
    static final String DEPENDENCY = "io.smallrye:smallrye-metrics:5.1.0";

    private SmallRyeMetrics() {}

    private static Optional<Class<?>> registries() {
        return Deployment.load("io.smallrye.metrics.SharedMetricRegistries");
    }

    /** Without Prometheus's registry, SmallRye would log an error before it falls back to a simple one. */
    static Map<String, String> settings() {
        if (registries().isPresent()
                && Deployment.load("io.micrometer.prometheus.PrometheusConfig").isEmpty()) {
            return Map.of("mp.metrics.prometheus.enabled", "false");
        }
        return Map.of();
    }

    /** Removes the application's metrics, which SmallRye keeps in static fields. */
    static void reset() {
        Class<?> registries = registries().orElse(null);
        if (registries == null) {
            return;
        }
        try {
            for (Object scope :
                    (Set<?>) registries.getMethod("getRegistryScopeNames").invoke(null)) {
                if (!scope.equals("base")) {
                    removeAll(registries.getMethod("getOrCreate", String.class).invoke(null, scope));
                    registries.getMethod("drop", String.class).invoke(null, scope);
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Cannot reset this version of SmallRye Metrics. Use " + DEPENDENCY + ".", e);
        }
    }

    private static void removeAll(Object registry) throws ReflectiveOperationException {
        for (Object name :
                Set.copyOf((Set<?>) registry.getClass().getMethod("getNames").invoke(registry))) {
            registry.getClass().getMethod("remove", String.class).invoke(registry, name);
        }
    }
}
