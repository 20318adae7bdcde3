package org.eeoutbox.testing.internal;

import io.smallrye.config.inject.ConfigExtension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import java.util.HashSet;
import java.util.Set;

/** Keeps SmallRye from demanding the settings of replaced beans, whose injection points it sees before their removal. */
class ConfigInjection extends ConfigExtension {
    private final TestBeans testBeans;

    ConfigInjection(TestBeans testBeans) {
        this.testBeans = testBeans;
    }

    @Override
    protected Set<InjectionPoint> getConfigPropertyInjectionPoints() {
        Set<InjectionPoint> points = new HashSet<>(super.getConfigPropertyInjectionPoints());
        points.removeIf(testBeans::hasRemovedOwnerOf);
        return points;
    }
}
